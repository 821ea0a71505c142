<script setup lang="ts">
import { onUnmounted, ref } from 'vue'
import { attempt } from '../api/attempt'
import { api } from '../api/client'
import type { InvitationAccepted } from '../api/types'
import { go } from '../shell/router'
import { account, signIn } from '../shell/session'
import Alone from './Alone.vue'
import PasswordField from './PasswordField.vue'
import { t } from './words'

/** The link of an invitation leads here. Its token follows #, so that no server is told it by the address. */
const token = ref(location.hash.slice(1))
const TOKEN_LENGTH = 43
// Completing the link in the address bar does not load the page again.
const reread = () => (token.value = location.hash.slice(1))
addEventListener('hashchange', reread)
onUnmounted(() => removeEventListener('hashchange', reread))

const password = ref('')
const accepted = ref<InvitationAccepted>()
const sending = attempt()

async function accept() {
  await sending.run(
    async () => {
      accepted.value ??= await api.post('/invitations/accept', {
        body: { token: token.value, password: password.value },
      })
      localStorage.login = accepted.value.login
      localStorage.signedInAs = 'staff'
      await signIn(accepted.value.login, password.value)
      if (account.value) go('/')
    },
    () => {
      // The password counts: whatever else is needed, signing in says.
      if (accepted.value) go('/')
    },
  )
}
</script>

<template>
  <Alone :title="t.setPassword">
    <p v-if="token.length < TOKEN_LENGTH" class="fault" role="alert">{{ t.noInvitation }}</p>
    <form v-else @submit.prevent="accept">
      <PasswordField v-model="password" :label="t.newPassword" is-new />
      <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
      <button class="button main" :disabled="sending.busy">{{ t.setAndSignIn }}</button>
    </form>
  </Alone>
</template>
