<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { LookupCodeSignInLimits } from '../api/lengths'
import DistrictPhones from '../district/DistrictPhones.vue'
import Frame from '../phone/Frame.vue'
import { navigate } from '../router/router'
import { eraseLookupCodes, lookupCodes } from '../session/erasure'
import { account, signOut } from '../session/session'
import { enterByLookupCode } from '../signin/guest/session'
import { t } from '../signin/guest/words'
import ErrorMessage from '../ui/ErrorMessage.vue'
import { inChinese } from '../words/words'

/** Where a guest's private link leads. The code is in the fragment, which no server sees. */
const linked = location.hash.slice(1)
const code = ref(linked)
const known = ref(Object.values(lookupCodes()))
history.replaceState(null, '', location.pathname)
const sending = useAction()
const open = (chosen: string) =>
  sending.run(() => enterByLookupCode(chosen.trim()).then(() => navigate('/records', 'replaceState')))
if (linked && (!account.value || linked === lookupCodes()[account.value.account_id]?.code)) void open(linked)

const dayOf = (time: number) =>
  new Date(time).toLocaleDateString(inChinese() ? 'zh-CN' : 'en-GB', { month: 'long', day: 'numeric' })

async function wipe() {
  if (!confirm(t.wipeForGood)) return
  await (account.value?.guest === 'lookup_code' ? signOut() : eraseLookupCodes())
  known.value = []
}
</script>

<template>
  <Frame back="/">
    <form class="stack" @submit.prevent="open(code)">
      <h1>{{ t.follow }}</h1>
      <div class="field">
        <label for="lookup-code">{{ t.code }}</label>
        <input id="lookup-code" v-model="code" class="input" autocomplete="off" autocapitalize="characters" v-bind="LookupCodeSignInLimits.lookup_code" required>
        <p class="soft">{{ account && account.guest !== 'lookup_code' ? t.signsOut : t.whereIsCode }}</p>
      </div>
      <ErrorMessage :error="sending.error" />
      <button class="button main" :disabled="sending.busy">{{ t.open }}</button>
      <section v-if="known.length" class="stack" :aria-label="t.remembered">
        <h2>{{ t.remembered }}</h2>
        <button v-for="each in known" :key="each.code" type="button" class="button" :disabled="sending.busy" @click="open(each.code)">{{ t.recordsSince(dayOf(each.since), each.code.slice(-4)) }}</button>
        <button type="button" class="button plain" :disabled="sending.busy" @click="sending.run(wipe)">{{ t.wipe }}</button>
      </section>
      <a href="/earlier">{{ t.byPhone }}</a>
      <p class="soft">{{ t.byCall }} <DistrictPhones /></p>
    </form>
  </Frame>
</template>
