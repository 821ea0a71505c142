<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { ProviderAnswerLimits } from '../../api/lengths'
import { navigate, path } from '../../router/router'
import { deviceName } from '../../session/device'
import { startSession } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { words } from '../../words/words'
import { t } from '../words'
import StandalonePage from './StandalonePage.vue'

/** The identity provider leads back here. Its answer counts once, so it does not stay in the address. */
const query = new URLSearchParams(location.search)
const answer = { authorization_code: query.get('code') ?? '', state: query.get('state') ?? '' }
history.replaceState(null, '', location.pathname)

const code = ref('')
const needsCode = ref(false)
const sending = useAction()

async function finish() {
  await sending.run(
    async () => {
      const body = { ...answer, code: code.value || null, device: deviceName() }
      await startSession((await api.post('/sessions/provider/accept', body)).account)
      if (path.value === '/signed-in') navigate('/')
    },
    error => {
      const refused = error instanceof Problem ? error.code : ''
      if (refused === 'second_factor_needed') navigate('/second-factor')
      else if (refused === 'code_needed') needsCode.value = true
      else return
      sending.error = ''
    },
  )
}
if (answer.authorization_code) void finish()
else sending.error = t.notSignedIn
</script>

<template>
  <StandalonePage :title="words.signIn">
    <form v-if="needsCode" @submit.prevent="finish">
      <div class="field">
        <label for="code">{{ t.enterCode }}</label>
        <input id="code" v-model="code" class="input" autocomplete="one-time-code" autocapitalize="characters" v-bind="ProviderAnswerLimits.code" required autofocus>
      </div>
      <ErrorMessage :error="sending.error" />
      <button class="button main" :disabled="sending.busy">{{ words.signIn }}</button>
    </form>
    <p v-else-if="sending.error" class="fault" role="alert">{{ sending.error }}</p>
    <p v-else role="status">{{ t.signingIn }}</p>
    <a v-if="sending.error || needsCode" href="/">{{ t.backToSignIn }}</a>
  </StandalonePage>
</template>
