<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { ChangeAccountLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { AppointmentGiven, StaffAccount } from '../../api/types'
import { uuid } from '../../lib/uuid'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from '../words'
import AppointmentFields from './AppointmentFields.vue'

/** Another name, and another list of appointments. */
const props = defineProps<{ account: StaffAccount }>()
const emit = defineEmits<{ done: [] }>()

const name = ref(props.account.display_name)
const rows = ref(props.account.appointments.map(each => ({ id: uuid(), held: each as AppointmentGiven })))
const sending = useAction()

async function save() {
  const body = { display_name: name.value.trim(), appointments: rows.value.map(({ held }) => held) }
  await sending.run(async () => {
    await api.post(url('/accounts/{account_id}/change', props.account), body)
    emit('done')
  })
}
</script>

<template>
  <form @submit.prevent="save">
    <div class="field"><label for="other-name">{{ t.name }}</label><input id="other-name" v-model="name" class="input" v-bind="ChangeAccountLimits.display_name" required></div>
    <div v-for="(row, index) in rows" :key="row.id" class="row">
      <AppointmentFields v-model="row.held" />
      <button v-if="rows.length > 1" type="button" class="button plain" @click="rows.splice(index, 1)">{{ t.remove }}</button>
    </div>
    <button type="button" class="button plain add" @click="rows.push({ id: uuid(), held: { roles: [] } })">＋ {{ t.addAppointment }}</button>
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.save }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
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
