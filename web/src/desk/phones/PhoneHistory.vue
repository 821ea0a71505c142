<script setup lang="ts">
import { computed, watch } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { PersonView } from '../../api/types'
import { hasRole } from '../../session/session'
import PageSection from '../../ui/layout/PageSection.vue'
import ConfirmPhoneForm from './ConfirmPhoneForm.vue'
import PhoneChange from './PhoneChange.vue'
import { t } from './words'

/** Lists the changes of a resident's phone number. The guidance centre confirms the latest one here. */
const { person } = defineProps<{ person: PersonView }>()
const changesQuery = useQuery(() => url('/phones/changes', { person_id: person.person_id, limit: 100 }))
const changes = computed(() => changesQuery.data.value?.items ?? [])
const canConfirm = computed(() => changes.value[0]?.is_pending && (hasRole('inspector') || hasRole('dispatcher')))
watch(
  () => person,
  () => changesQuery.refresh(),
)
</script>

<template>
  <PageSection v-if="changes.length" :heading="t.changes">
    <ol aria-live="polite">
      <li v-for="change in changes" :key="change.change_id"><PhoneChange :change="change" /></li>
    </ol>
    <ConfirmPhoneForm v-if="canConfirm" :person-id="person.person_id" @done="changesQuery.refresh" />
  </PageSection>
</template>

<style scoped>
li {
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
}
</style>
