<script setup lang="ts">
import { ChangeAccountLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { AppointmentGiven, StaffAccount } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { t } from '../words'
import AppointmentFields from './AppointmentFields.vue'

/** Edits an account's name and appointments. */
const props = defineProps<{ account: StaffAccount }>()
const emit = defineEmits<{ done: [] }>()

const form = useForm({
  draft: `edit-account ${props.account.account_id}`,
  initial: () => ({
    display_name: props.account.display_name,
    appointments: props.account.appointments as AppointmentGiven[],
  }),
  // An old draft must not bring back a role that has since been revoked.
  unsaved: ['appointments'],
})
const { values } = form

async function save() {
  const body = { ...values, display_name: values.display_name.trim() }
  await form.post(url('/accounts/{account_id}/change', props.account), body)
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="save" :submit-label="t.save">
    <TextField
      v-model="values.display_name"
      name="display_name"
      :label="t.name"
      v-bind="ChangeAccountLimits.display_name"
      required
    />
    <div v-for="(_, index) in values.appointments" :key="index" class="row">
      <AppointmentFields v-model="values.appointments[index]!" />
      <button
        v-if="values.appointments.length > 1"
        type="button"
        class="button plain"
        @click="values.appointments.splice(index, 1)"
      >
        {{ t.remove }}
      </button>
    </div>
    <button type="button" class="button plain add" @click="values.appointments.push({ roles: [] })">
      ＋ {{ t.addAppointment }}
    </button>
  </AppForm>
</template>

<style scoped>
.row {
  display: grid;
  padding-top: var(--gap-4);
  border-top: 1px solid var(--line);
}
.row .button,
.add {
  padding: 0;
  justify-self: start;
}
</style>
