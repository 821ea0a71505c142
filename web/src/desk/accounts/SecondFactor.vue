<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { OwnCredentialsLimits, SecondFactorCodeLimits } from '../../api/lengths'
import type { SecondFactorOffered } from '../../api/types'
import PasswordField from '../../forms/PasswordField.vue'
import { navigate } from '../../router/router'
import { account, pendingSignIn } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from '../words'
import StandalonePage from './StandalonePage.vue'

/** Three steps: who somebody is, a code of the new app, and codes for the day when the phone is lost. */
const login = ref(pendingSignIn.value?.login ?? localStorage.login ?? '')
const password = ref(pendingSignIn.value?.password ?? '')
const present = ref('')
const asksPresent = ref(false)
const offered = ref<SecondFactorOffered>()
const code = ref('')
const recoveryCodes = ref<string[]>()
const copied = ref(false)
const sending = useAction()
const canCopy = 'clipboard' in navigator

async function during(step: () => Promise<void>) {
  await sending.run(step, error => {
    asksPresent.value ||= error instanceof Problem && error.code === 'code_needed'
  })
}

const credentials = () => ({ login: login.value.trim(), password: password.value })
const offer = () =>
  during(async () => {
    const body = { ...credentials(), ...(present.value && { code: present.value }) }
    offered.value = await api.post('/second-factor', body)
  })
const accept = () =>
  during(async () => {
    const body = { ...credentials(), code: code.value }
    recoveryCodes.value = (await api.post('/second-factor/accept', body)).codes
    pendingSignIn.value = null
  })
if (pendingSignIn.value) void offer()

async function copy() {
  await navigator.clipboard.writeText(recoveryCodes.value!.join('\n'))
  copied.value = true
}

function finish() {
  localStorage.signedInAs = 'staff'
  localStorage.login = login.value.trim()
  navigate(account.value ? '/me' : '/')
}
</script>

<template>
  <StandalonePage :title="recoveryCodes ? t.keepCodes : t.secondFactor">
    <template v-if="recoveryCodes">
      <p>{{ t.keepCodesHow }}</p>
      <ol class="codes"><li v-for="each in recoveryCodes" :key="each">{{ each }}</li></ol>
      <button v-if="canCopy" type="button" class="button" @click="copy">{{ copied ? t.copied : t.copyCodes }}</button>
      <p v-if="!account" class="soft">{{ t.signInAgain }}</p>
      <button type="button" class="button main" @click="finish">{{ t.keptThem }}</button>
    </template>

    <form v-else-if="offered" @submit.prevent="accept">
      <div>
        <h2>{{ t.scan }}</h2>
        <p class="soft">{{ t.scanHow }}</p>
      </div>
      <img :src="offered.qr" alt="" width="200" height="200">
      <a :href="offered.uri">{{ t.sameDevice }}</a>
      <p class="soft">{{ t.typeSecret }}<br><code>{{ offered.secret.match(/.{1,4}/g)!.join(' ') }}</code></p>
      <div class="field">
        <label for="new-code">{{ t.enterCode }}</label>
        <input id="new-code" v-model="code" class="input code" inputmode="numeric" autocomplete="one-time-code" v-bind="SecondFactorCodeLimits.code" required autofocus>
      </div>
      <ErrorMessage :error="sending.error" />
      <button class="button main" :disabled="sending.busy">{{ t.confirm }}</button>
    </form>

    <form v-else @submit.prevent="offer">
      <p>{{ t.secondFactorHow }}</p>
      <div class="field">
        <label for="whose">{{ t.login }}</label>
        <input id="whose" v-model="login" class="input" autocomplete="username" autocapitalize="off" required>
      </div>
      <PasswordField v-model="password" :label="t.presentPassword" />
      <div v-if="asksPresent" class="field">
        <label for="present-code">{{ t.presentCode }}</label>
        <input id="present-code" v-model="present" class="input code" autocomplete="one-time-code" v-bind="OwnCredentialsLimits.code" required>
      </div>
      <ErrorMessage :error="sending.error" />
      <button class="button main" :disabled="sending.busy">{{ t.next }}</button>
      <a v-if="account" href="/me">{{ t.notNow }}</a>
    </form>
  </StandalonePage>
</template>

<style scoped>
img {
  justify-self: center;
  border-radius: var(--round);
  background: #fff;
}
code {
  color: var(--ink);
  font: 1rem / 1.8 ui-monospace, Menlo, Consolas, monospace;
  user-select: all;
}
.code {
  font-size: var(--size-l);
  letter-spacing: 0.15em;
}
.codes {
  display: grid;
  gap: var(--gap-2);
  padding: var(--gap-4);
  border-radius: var(--rounder);
  background: var(--paper);
  font: 0.9375rem / 1.6 ui-monospace, Menlo, Consolas, monospace;
  user-select: all;
}
</style>
