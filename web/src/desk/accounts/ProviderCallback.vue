<script setup lang="ts">
import { ref } from 'vue'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { ProviderAnswerLimits } from '../../api/lengths'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import PasswordField from '../../forms/PasswordField.vue'
import TextField from '../../forms/TextField.vue'
import { navigate, path } from '../../router/router'
import { staffDevice } from '../../session/device'
import { startSession } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { words } from '../../words/words'
import { t } from '../words'
import StandalonePage from './StandalonePage.vue'

// The identity provider redirects here. Its code works only once, so it is removed from the URL.

const query = new URLSearchParams(location.search)
const authorization = { authorization_code: query.get('code') ?? '', state: query.get('state') ?? '' }
history.replaceState(null, '', location.pathname)

const beforeRedirect: { account?: string; address: string; invitation?: string } = JSON.parse(
  sessionStorage.leftForProvider ?? '{}',
)
const { invitation } = beforeRedirect

const form = useForm({ draft: false, keepValues: true, initial: { login: '', password: '', code: '' } })
const { values } = form
const needsCode = ref(false)
/** The provider's name for a person whose identity is linked to no account. */
const unlinked = ref('')

/**
 * Return what proves that the account to be linked is the user's: an invitation, or its login and password. The first
 * attempt sends none, so that nothing is linked before the page has shown the provider's name for the user.
 */
function buildOwnershipProof() {
  if (!unlinked.value) return {}
  return invitation ? { invitation } : { login: values.login.trim(), password: values.password }
}

async function completeSignIn() {
  try {
    const body = { ...authorization, ...buildOwnershipProof(), code: values.code || null, ...staffDevice() }
    const { account } = await api.post('/sessions/provider/accept', body)
    sessionStorage.removeItem('leftForProvider')
    await startSession(account)
    if (beforeRedirect.account === account.account_id) navigate(beforeRedirect.address, 'replaceState')
    else if (path.value === '/signed-in') navigate('/')
  } catch (error) {
    if (!(error instanceof Problem)) throw error
    if (error.code === 'link_needed') unlinked.value = error.faults.identity!
    else if (error.code === 'code_needed') needsCode.value = true
    else if (error.code !== 'second_factor_needed') throw error
    else if (invitation) form.error = t.passwordFirst
    else navigate('/second-factor')
  }
}
if (authorization.authorization_code) void form.submit(completeSignIn)
else form.error = t.notSignedIn
</script>

<template>
  <StandalonePage :title="words.signIn">
    <AppForm
      v-if="unlinked || needsCode"
      :form="form"
      :action="completeSignIn"
      :submit-label="unlinked ? t.linkAndSignIn : words.signIn"
    >
      <div v-if="unlinked" role="status">
        <p>
          <strong>{{ t.unlinked(unlinked) }}</strong>
        </p>
        <p class="soft">{{ t.notThisIdentity }}</p>
      </div>
      <template v-if="unlinked && !invitation">
        <p>{{ t.linkByPassword }}</p>
        <TextField
          v-model="values.login"
          name="login"
          :label="t.login"
          autocomplete="username"
          autocapitalize="off"
          v-bind="ProviderAnswerLimits.login"
          required
        />
        <PasswordField v-model="values.password" name="password" :label="t.presentPassword" />
        <p class="soft">{{ t.linkWithoutPassword }}</p>
      </template>
      <TextField
        v-if="needsCode"
        v-model="values.code"
        name="code"
        :label="t.enterCode"
        autocomplete="one-time-code"
        autocapitalize="characters"
        v-bind="ProviderAnswerLimits.code"
        required
        autofocus
      />
    </AppForm>
    <ErrorMessage v-else-if="form.error" :error="form.error" />
    <p v-else role="status">{{ t.signingIn }}</p>
    <a v-if="invitation" :href="`/invitation#${invitation}`">{{ t.backToInvitation }}</a>
    <a v-else-if="form.error || unlinked || needsCode" href="/">{{ t.backToSignIn }}</a>
  </StandalonePage>
</template>
