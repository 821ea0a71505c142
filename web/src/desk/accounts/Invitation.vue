<script setup lang="ts">
import { onUnmounted, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import type { InvitationAccepted, Invitee } from '../../api/types'
import PasswordField from '../../forms/PasswordField.vue'
import { navigate } from '../../router/router'
import { account, signIn } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from '../words'
import StandalonePage from './StandalonePage.vue'

/** The link of an invitation leads here. Its token follows #, so that no server is told it by the address. */
const token = ref(location.hash.slice(1))
const TOKEN_LENGTH = 43
// Completing the link in the address bar does not load the page again.
const reread = () => (token.value = location.hash.slice(1))
addEventListener('hashchange', reread)
onUnmounted(() => removeEventListener('hashchange', reread))

const password = ref('')
const accepted = ref<InvitationAccepted>()
const invitee = ref<Invitee>()
const isWrong = ref(false)
const sending = useAction()

const refuses = (error: unknown) => error instanceof Problem && ['not_found', 'wrong_invitation'].includes(error.code)

async function preview(given: string) {
  invitee.value = undefined
  isWrong.value = false
  sending.error = ''
  if (given.length < TOKEN_LENGTH) return
  try {
    const found = await api.post('/invitations/preview', { token: given })
    if (given === token.value) invitee.value = found
  } catch (error) {
    // After any other failure the form serves without the name.
    if (given === token.value && !accepted.value) isWrong.value = refuses(error)
  }
}
watch(token, preview, { immediate: true })

async function accept() {
  await sending.run(
    async () => {
      accepted.value ??= await api.post('/invitations/accept', { token: token.value, password: password.value })
      localStorage.login = accepted.value.login
      localStorage.signedInAs = 'staff'
      await signIn(accepted.value.login, password.value)
      if (account.value) navigate('/')
    },
    error => {
      // The password counts: whatever else is needed, signing in says.
      if (accepted.value) navigate('/')
      else isWrong.value = refuses(error)
    },
  )
}
</script>

<template>
  <StandalonePage :title="t.setPassword">
    <p v-if="token.length < TOKEN_LENGTH" class="fault" role="alert">{{ t.noInvitation }}</p>
    <template v-else-if="isWrong">
      <p class="fault" role="alert">{{ t.wrongInvitation }}</p>
      <p>{{ t.wrongInvitationHow }}</p>
      <button type="button" class="button" @click="navigate('/')">{{ t.havePassword }}</button>
    </template>
    <form v-else @submit.prevent="accept">
      <div v-if="invitee" role="status">
        <p><strong>{{ t.invitee(invitee.display_name, invitee.login) }}</strong></p>
        <p class="soft">{{ t.notInvitee }}</p>
      </div>
      <PasswordField v-model="password" :label="t.newPassword" is-new />
      <ErrorMessage :error="sending.error" />
      <button class="button main" :disabled="sending.busy">{{ t.setAndSignIn }}</button>
    </form>
  </StandalonePage>
</template>
