<script setup lang="ts">
import { ref } from 'vue'
import { Problem } from '../../api/call'
import { NewAccountLimits } from '../../api/lengths'
import type { AccountInvited, AppointmentGiven } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { FieldErrors, useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { t } from '../words'
import AppointmentFields from './AppointmentFields.vue'
import IssuedInvitation from './IssuedInvitation.vue'

const emit = defineEmits<{ invited: []; done: [] }>()

const form = useForm({
  draft: 'invite-staff',
  initial: { display_name: '', login: '', email: '', appointment: { roles: [] } as AppointmentGiven },
})
const { values } = form
const issued = ref<AccountInvited & { email: string }>()

async function invite() {
  const login = values.login.trim().toLowerCase()
  const email = values.email.trim()
  const body = { display_name: values.display_name.trim(), login, appointments: [values.appointment] }
  try {
    const result = await form.post('/accounts', email ? { ...body, email } : body)
    issued.value = { ...result, email }
    emit('invited')
  } catch (error) {
    if (error instanceof Problem && error.code === 'conflict') throw new FieldErrors({ login: t.loginTaken(login) })
    throw error
  }
}
</script>

<template>
  <IssuedInvitation
    v-if="issued"
    :account="issued.account"
    :invitation="issued.invitation"
    :email="issued.email"
    @done="emit('done')"
  />
  <AppForm v-else :form="form" :action="invite" :submit-label="t.sendInvitation">
    <div class="who">
      <TextField
        v-model="values.display_name"
        name="display_name"
        :label="t.name"
        v-bind="NewAccountLimits.display_name"
        required
        autofocus
      />
      <TextField
        v-model="values.login"
        name="login"
        :label="t.login"
        :hint="t.loginHow"
        pattern="\s*[A-Za-z0-9][A-Za-z0-9._\-]{2,63}\s*"
        autocapitalize="off"
        required
      />
    </div>
    <AppointmentFields v-model="values.appointment" />
    <TextField v-model="values.email" name="email" :label="t.email" :hint="t.emailHow" type="email" />
  </AppForm>
</template>

<style scoped>
.who {
  display: grid;
  gap: var(--gap-2) var(--gap-3);
}
@media (min-width: 30rem) {
  .who {
    grid-template-columns: 1fr 1fr;
  }
}
</style>
