<script setup lang="ts">
import { computed, watch } from 'vue'
import { url } from '../../api/routes'
import type { AppointmentGiven, StaffAccount } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import { localDay } from '../../time/calendar'
import { t } from '../words'
import { workplaceName, formatPeriod, formatRoles, staff } from './staff'

/** Closes an account and hands its work to a successor. Passing on its appointments needs an explicit tick. */
const props = defineProps<{ account: StaffAccount }>()
const emit = defineEmits<{ done: [] }>()

const form = useForm({ draft: false, initial: { successor: '', appoint: false } })
const { values } = form

/**
 * Return the appointments that a colleague would need to take over this account's work, as `take_over` in registry
 * does. Appointments that have ended are left out, and so are the roles that nobody inherits: operator and resident.
 */
function listMissingAppointments(colleague: StaffAccount): AppointmentGiven[] {
  const today = localDay()
  /** Whether `own` has all the roles at the same place, begins early enough, and lasts at least as long. */
  const covers = (own: AppointmentGiven, needed: AppointmentGiven) =>
    needed.roles.every(role => own.roles.includes(role)) &&
    (['community', 'grid', 'department'] as const).every(place => (own[place] ?? '') === (needed[place] ?? '')) &&
    [today, needed.first_day ?? today].some(day => (own.first_day ?? '') <= day) &&
    (!own.last_day || (!!needed.last_day && own.last_day >= needed.last_day))
  return (props.account.appointments as AppointmentGiven[])
    .map(each => ({ ...each, roles: each.roles.filter(role => role !== 'operator' && role !== 'resident') }))
    .filter(each => each.roles.length && (each.last_day ?? today) >= today)
    .filter(each => !(colleague.appointments as AppointmentGiven[]).some(own => covers(own, each)))
}

/** Those who need no appointment come first, then those who work at the same place. */
const possibleSuccessors = computed(() => {
  const active = (staff.value ?? []).filter(
    colleague => colleague.state !== 'closed' && colleague.account_id !== props.account.account_id,
  )
  const worksElsewhere = (colleague: StaffAccount) =>
    colleague.community !== props.account.community || colleague.department !== props.account.department
  function rank(colleague: StaffAccount): number {
    if (!listMissingAppointments(colleague).length) return 0
    return worksElsewhere(colleague) ? 2 : 1
  }
  return active.sort((a, b) => rank(a) - rank(b))
})

const appointLabel = computed(() => {
  const chosen = possibleSuccessors.value.find(each => each.account_id === values.successor)
  const posts = (chosen ? listMissingAppointments(chosen) : []).map(each =>
    [formatRoles(each.roles), workplaceName(each) || t.district, each.last_day && formatPeriod(each)]
      .filter(Boolean)
      .join(' · '),
  )
  return chosen && posts.length ? t.appointSuccessor(chosen.display_name, posts) : ''
})
watch(
  () => values.successor,
  () => (values.appoint = false),
)

async function closeAccount() {
  const body = values.successor === 'nobody' ? { unattended: true } : { ...values }
  await form.post(url('/accounts/{account_id}/close', props.account), body)
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="closeAccount" :submit-label="t.closeAccount">
    <p>{{ t.closeAccountHow }}</p>
    <SelectField v-model="values.successor" name="successor" :label="t.successor" required>
      <option value="" disabled>{{ t.choosePlace }}</option>
      <option value="nobody">{{ t.noSuccessor }}</option>
      <option v-for="colleague in possibleSuccessors" :key="colleague.account_id" :value="colleague.account_id">
        {{
          [colleague.display_name, formatRoles(colleague.roles), workplaceName(colleague)].filter(Boolean).join(' · ')
        }}
      </option>
    </SelectField>
    <CheckboxField
      v-if="appointLabel"
      v-model="values.appoint"
      name="appoint"
      :label="appointLabel"
      :hint="t.appointSuccessorHow"
      required
    />
  </AppForm>
</template>
