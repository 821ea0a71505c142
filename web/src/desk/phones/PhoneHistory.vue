<script setup lang="ts">
import { computed, watch } from 'vue'
import { ConfirmPhoneLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { PersonView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { hasRole } from '../../session/session'
import PhoneChange from './PhoneChange.vue'
import { t } from './words'

/** Lists the changes of a resident's phone number. The guidance centre confirms the latest one here. */
const { person } = defineProps<{ person: PersonView }>()
const changesQuery = useQuery(() => url('/phones/changes', { person_id: person.person_id, limit: 100 }), {
  isPrivate: true,
})
const changes = computed(() => changesQuery.data.value?.items ?? [])
const canConfirm = computed(() => changes.value[0]?.is_pending && (hasRole('inspector') || hasRole('dispatcher')))
const form = useForm({
  draft: `confirm-phone ${person.person_id}`,
  tabOnly: true,
  initial: { phone: '', checked: 'at_centre' as keyof typeof t.checks },
})
const { values } = form
watch(
  () => person,
  () => changesQuery.refresh(),
)

async function confirmNumber() {
  await form.post('/phones/confirmations', { ...values, person_id: person.person_id })
  form.reset()
  await changesQuery.refresh()
}
</script>

<template>
  <section v-if="changes.length">
    <h3>{{ t.changes }}</h3>
    <ol aria-live="polite">
      <li v-for="change in changes" :key="change.change_id"><PhoneChange :change="change" /></li>
    </ol>
    <AppForm v-if="canConfirm" :form="form" :action="confirmNumber" :submit-label="t.confirm">
      <p>{{ t.how }}</p>
      <TextField
        v-model="values.phone"
        name="phone"
        :label="t.phone"
        type="tel"
        required
        v-bind="ConfirmPhoneLimits.phone"
      />
      <SelectField v-model="values.checked" name="checked" :label="t.checked" :options="t.checks" />
    </AppForm>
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
