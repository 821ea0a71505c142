<script setup lang="ts">
import { ref } from 'vue'
import { attempt } from '../../api/attempt'
import { LookupCodeSignInLimits } from '../../api/lengths'
import Frame from '../../phone/Frame.vue'
import { go } from '../router'
import { account } from '../session'
import { enterByLookupCode } from './session'
import { t } from './words'

/** Where a guest's private link leads. The code is in the fragment, which no server sees. */
const linked = location.hash.slice(1)
const code = ref<string>(linked || (localStorage.lookupCode ?? ''))
history.replaceState(null, '', location.pathname)
const sending = attempt()
const open = () => sending.run(() => enterByLookupCode(code.value.trim()).then(() => go('/records', 'replaceState')))
if (linked && (!account.value || linked === localStorage.lookupCode)) void open()
</script>

<template>
  <Frame back="/">
    <form class="stack" @submit.prevent="open">
      <h1>{{ t.follow }}</h1>
      <div class="field">
        <label for="lookup-code">{{ t.code }}</label>
        <input id="lookup-code" v-model="code" class="input" autocomplete="off" autocapitalize="characters" v-bind="LookupCodeSignInLimits.lookup_code" required>
        <p class="soft">{{ account && !account.guest ? t.signsOut : t.whereIsCode }}</p>
        <p v-if="account?.guest">{{ t.replaces }}</p>
      </div>
      <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
      <button class="button main" :disabled="sending.busy">{{ t.open }}</button>
    </form>
  </Frame>
</template>
