<script setup lang="ts">
import { computed, watch } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { PersonView } from '../../api/types'
import { hasRole } from '../../session/session'
import ConfirmPhoneForm from './ConfirmPhoneForm.vue'
import PhoneChange from './PhoneChange.vue'
import { t } from './words'

/** Lists the changes of a resident's phone number. The guidance centre confirms the latest one here. */
const { person } = defineProps<{ person: PersonView }>()
const changesQuery = useQuery(() => url('/phones/changes', { person_id: person.person_id, limit: 100 }), {
  isPrivate: true,
})
const changes = computed(() => changesQuery.data.value?.items ?? [])
const canConfirm = computed(() => changes.value[0]?.is_pending && (hasRole('inspector') || hasRole('dispatcher')))
watch(
  () => person,
  () => changesQuery.refresh(),
)
</script>

<template>
  <section v-if="changes.length">
    <h3>{{ t.changes }}</h3>
    <ol aria-live="polite">
      <li v-for="change in changes" :key="change.change_id"><PhoneChange :change="change" /></li>
    </ol>
    <ConfirmPhoneForm v-if="canConfirm" :person-id="person.person_id" @done="changesQuery.refresh" />
  </section>
</template>

<style scoped>
h3 {
  margin: 0 0 var(--gap-3);
  font-size: var(--size-l);
}
li {
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
}
</style>
