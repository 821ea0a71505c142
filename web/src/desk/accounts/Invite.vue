<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { NewAccountLimits } from '../../api/lengths'
import type { AccountInvited, AppointmentGiven } from '../../api/types'
import { uuid } from '../../lib/uuid'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from '../words'
import AppointmentFields from './AppointmentFields.vue'
import Issued from './Issued.vue'

const emit = defineEmits<{ invited: []; done: [] }>()

const name = ref('')
const login = ref('')
const email = ref('')
const appointment = ref<AppointmentGiven>({ roles: [] })
const issued = ref<AccountInvited>()
const sending = useAction()
let key = uuid()

async function invite() {
  const body = {
    display_name: name.value.trim(),
    login: login.value.trim().toLowerCase(),
    appointments: [appointment.value],
    ...(email.value && { email: email.value.trim() }),
  }
  await sending.run(
    async () => {
      issued.value = await api.post('/accounts', body, { key })
      emit('invited')
    },
    error => {
      // What was refused is sent anew once it is corrected; without an answer, the same is sent again.
      if (error instanceof Problem) key = uuid()
      if (error instanceof Problem && error.code === 'conflict') sending.error = t.loginTaken(body.login)
    },
  )
}
</script>

<template>
  <Issued v-if="issued" :account="issued.account" :invitation="issued.invitation" :email="email" @done="emit('done')" />
  <form v-else @submit.prevent="invite">
    <div class="who">
      <div class="field"><label for="new-name">{{ t.name }}</label><input id="new-name" v-model="name" class="input" v-bind="NewAccountLimits.display_name" autocomplete="off" required autofocus></div>
      <div class="field">
        <label for="new-login">{{ t.login }}</label>
        <input id="new-login" v-model="login" class="input" pattern="\s*[A-Za-z0-9][A-Za-z0-9._\-]{2,63}\s*" :title="t.loginHow" autocapitalize="off" autocomplete="off" aria-describedby="login-how" required>
      </div>
      <p id="login-how" class="soft">{{ t.loginHow }}</p>
    </div>
    <AppointmentFields v-model="appointment" />
    <div class="field">
      <label for="new-email">{{ t.email }}</label>
      <input id="new-email" v-model="email" class="input" type="email" autocomplete="off" aria-describedby="email-how">
      <p id="email-how" class="soft">{{ t.emailHow }}</p>
    </div>
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.sendInvitation }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
.who {
  display: grid;
  gap: var(--gap-2) var(--gap-3);
}
@media (min-width: 30rem) {
  .who {
    grid-template-columns: 1fr 1fr;
  }
  .who p {
    grid-column: 2;
  }
}
</style>
