<script setup lang="ts">
import { onUnmounted, ref, watch } from 'vue'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import type { InvitationAccepted, Invitee } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import PasswordField from '../../forms/PasswordField.vue'
import { navigate } from '../../router/router'
import { account, signIn } from '../../session/session'
import { t } from '../words'
import StandalonePage from './StandalonePage.vue'

// The page behind an invitation link. The token is in the URL fragment, which browsers do not send to servers.

const token = ref(location.hash.slice(1))
const TOKEN_LENGTH = 43
// Completing the link in the address bar does not load the page again.
const readToken = () => (token.value = location.hash.slice(1))
addEventListener('hashchange', readToken)
onUnmounted(() => removeEventListener('hashchange', readToken))

const form = useForm({ draft: false, initial: { password: '' } })
const { values } = form
const accepted = ref<InvitationAccepted>()
const invitee = ref<Invitee>()
const isTokenInvalid = ref(false)

const isInvalidTokenError = (error: unknown) =>
  error instanceof Problem && ['not_found', 'wrong_invitation'].includes(error.code)

async function loadInvitee(requestedToken: string) {
  invitee.value = undefined
  isTokenInvalid.value = false
  form.error = ''
  if (requestedToken.length < TOKEN_LENGTH) return
  try {
    const result = await api.post('/invitations/preview', { token: requestedToken })
    if (requestedToken === token.value) invitee.value = result
  } catch (error) {
    // After any other failure, the form still works without the invitee's name.
    if (requestedToken === token.value && !accepted.value) isTokenInvalid.value = isInvalidTokenError(error)
  }
}
watch(token, loadInvitee, { immediate: true })

const provider = ref<string | null>(null)
// Ignore a failure: the invitation can still be accepted with a password.
api.get('/sessions/provider').then(
  ({ name }) => (provider.value = name),
  () => {},
)

/** The provider sends the browser back to `/signed-in`, which links the identity with this invitation. */
async function redirectToProvider() {
  localStorage.signedInAs = 'staff'
  sessionStorage.leftForProvider = JSON.stringify({ invitation: token.value })
  location.assign((await api.post('/sessions/provider')).url)
}

async function accept() {
  try {
    accepted.value ??= await api.post('/invitations/accept', { token: token.value, password: values.password })
    localStorage.login = accepted.value.login
    localStorage.signedInAs = 'staff'
    await signIn(accepted.value.login, values.password)
    if (account.value) navigate('/')
  } catch (error) {
    // If the password was set, the sign-in page asks for whatever else is needed.
    if (accepted.value) return navigate('/')
    isTokenInvalid.value = isInvalidTokenError(error)
    throw error
  }
}
</script>

<template>
  <StandalonePage :title="t.setPassword">
    <p v-if="token.length < TOKEN_LENGTH" class="fault" role="alert">{{ t.noInvitation }}</p>
    <template v-else-if="isTokenInvalid">
      <p class="fault" role="alert">{{ t.wrongInvitation }}</p>
      <p>{{ t.wrongInvitationHow }}</p>
      <button type="button" class="button" @click="navigate('/')">{{ t.havePassword }}</button>
    </template>
    <AppForm v-else :form="form" :action="accept" :submit-label="t.setAndSignIn">
      <div v-if="invitee" role="status">
        <p>
          <strong>{{ t.invitee(invitee.display_name, invitee.login) }}</strong>
        </p>
        <p class="soft">{{ t.notInvitee }}</p>
      </div>
      <PasswordField v-model="values.password" name="password" :label="t.newPassword" is-new />
      <template v-if="provider" #buttons="{ disabled }">
        <button type="button" class="button" :disabled="disabled" @click="form.submit(redirectToProvider)">
          {{ t.useProvider(provider) }}
        </button>
      </template>
    </AppForm>
  </StandalonePage>
</template>
