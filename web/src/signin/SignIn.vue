<script setup lang="ts">
import { computed, defineAsyncComponent, onScopeDispose, ref, shallowRef } from 'vue'
import { useAction } from '../api/action'
import { Problem, isFinal } from '../api/call'
import { api } from '../api/client'
import { CredentialsLimits } from '../api/lengths'
import type { DemoLogin } from '../api/types'
import { Letterhead } from '../district/lazyLetterhead'
import { isInsideWechat } from '../lib/capabilities'
import { account, signIn, TRIED_AGAIN_AFTER_MS, type SignOutNotice } from '../session/session'
import DisplayOptions from '../ui/DisplayOptions.vue'
import ErrorMessage from '../ui/ErrorMessage.vue'
import { inChinese, words } from '../words/words'
import PhoneSignIn from './PhoneSignIn.vue'
import { t } from './words'

let isOpen = true
onScopeDispose(() => (isOpen = false))
const asStaff = ref(localStorage.signedInAs === 'staff')
const login = ref(account.value ? '' : (localStorage.login ?? ''))
const farewell: SignOutNotice | null = JSON.parse(sessionStorage.farewell ?? 'null')
const password = ref('')
const phoneForm = ref<{ proceed(): Promise<boolean> }>()
const requested = ref(false)
const sending = useAction()
const factor = ref('')
const needsFactor = ref(false)
const TryIt = defineAsyncComponent(() => import('../demo/TryIt.vue'))
/** Whom a demo offers; a real district offers nobody. */
const people = shallowRef<DemoLogin[]>([])
ask(
  () => api.get('/sessions/demo'),
  ({ items }) => (people.value = items),
)
/** The district's own identity provider, where there is one. */
const provider = ref<string | null>(null)
ask(
  () => api.get('/sessions/provider'),
  ({ name }) => (provider.value = name),
)
const Resume = defineAsyncComponent(() => import('./guest/Resume.vue'))
const WindowSignIn = defineAsyncComponent(() => import('./window/WindowSignIn.vue'))
const windowForm = ref<{ signIn(): Promise<void> }>()
const atWindow = ref(false)
const byPhone = ref(true)
ask(
  () => api.get('/sessions/code-delivery'),
  answer => {
    byPhone.value = answer.by_phone
    atWindow.value ||= !answer.by_phone
    const app = answer.wechat_app_id
    // Whoever has not linked WeChat signs in as usual.
    if (app && isInsideWechat && !/wxwork/i.test(navigator.userAgent) && !asStaff.value && !account.value)
      import('./wechat').then(({ signInByWechat }) => signInByWechat(app)).catch(() => {})
  },
)
const action = computed(() => (asStaff.value || atWindow.value || requested.value ? words.signIn : words.sendCode))

/** Ask until the system answers. */
function ask<Answer>(request: () => Promise<Answer>, use: (answer: Answer) => void) {
  request().then(use, error => isFinal(error) || setTimeout(() => isOpen && ask(request, use), TRIED_AGAIN_AFTER_MS))
}

/** Go to the district's identity provider, which sends the browser back to `/signed-in`. */
async function leaveForProvider(): Promise<void> {
  localStorage.signedInAs = 'staff'
  location.assign((await api.post('/sessions/provider')).url)
}

const enterAs = (person: DemoLogin) => run(() => signIn(person.login, person.password))

const submit = () =>
  run(async () => {
    if (asStaff.value) await signIn(login.value.trim(), password.value, factor.value)
    else if (atWindow.value) await windowForm.value?.signIn()
    else await phoneForm.value?.proceed()
    localStorage.signedInAs = asStaff.value ? 'staff' : 'resident'
    if (asStaff.value) localStorage.login = login.value.trim()
  })

const MOST_TRIES = 4

/** Try again while the system is away: it has done nothing yet. */
async function insist(enter: () => Promise<void>, tries = 1): Promise<void> {
  try {
    await enter()
  } catch (error) {
    if (!(error instanceof Problem && error.status === 503 && tries < MOST_TRIES && isOpen)) throw error
    await new Promise(done => setTimeout(done, TRIED_AGAIN_AFTER_MS))
    await insist(enter, tries + 1)
  }
}

function run(enter: () => Promise<void>) {
  return sending.run(
    () => insist(enter),
    error => {
      needsFactor.value ||= error instanceof Problem && error.code === 'code_needed'
    },
  )
}
</script>

<template>
  <main>
    <form @submit.prevent="submit">
      <DisplayOptions />
      <header>
        <div><Letterhead icon="/icon.svg" /></div>
        <h1>{{ words.qiaotou }}</h1>
        <p v-if="account" class="soft">{{ words.signedOut }}</p>
      </header>
      <Resume v-if="account?.guest === 'lookup_code'" />
      <div v-if="farewell" class="farewell" role="status">
        <p>{{ farewell.reason === 'closed' ? t.accountClosed : t.signedOutEverywhere }}</p>
        <p v-if="farewell.lost">{{ t.unsentDeleted(farewell.lost) }}</p>
      </div>
      <div class="choice" role="radiogroup" :aria-label="words.signIn">
        <label><input v-model="asStaff" class="unseen" type="radio" name="who" :value="false"><span class="button">{{ t.asResident }}</span></label>
        <label><input v-model="asStaff" class="unseen" type="radio" name="who" :value="true"><span class="button">{{ t.asStaff }}</span></label>
      </div>
      <template v-if="asStaff">
        <div class="field">
          <label for="login">{{ t.login }}</label>
          <input id="login" v-model="login" class="input" autocomplete="username" autocapitalize="off" required>
        </div>
        <div class="field">
          <label for="password">{{ t.password }}</label>
          <input id="password" v-model="password" class="input" type="password" autocomplete="current-password" required>
        </div>
        <div v-if="needsFactor" class="field">
          <label for="factor">{{ t.code }}</label>
          <input id="factor" v-model="factor" class="input" autocomplete="one-time-code" autocapitalize="characters" v-bind="CredentialsLimits.code" required>
        </div>
      </template>
      <WindowSignIn v-else-if="atWindow" ref="windowForm" :by-phone="byPhone" @leave="atWindow = false" />
      <PhoneSignIn v-else ref="phoneForm" v-model:sent="requested" />
      <ErrorMessage :error="sending.error" />
      <button class="button main" :disabled="sending.busy">{{ action }}</button>
      <button v-if="asStaff && provider" type="button" class="button" :disabled="sending.busy" @click="run(leaveForProvider)">
        {{ t.signInWith(provider) }}
      </button>
      <button v-if="!asStaff && !atWindow" type="button" class="button plain" @click="atWindow = true">{{ t.windowCode }}</button>
      <a v-if="!asStaff && !account" class="button" href="/report">{{ t.reportAsGuest }}</a>
      <p class="public">
        <a v-if="!asStaff" href="/follow">{{ words.byLookupCode }}</a>
        <a v-if="!account" href="/public/">{{ t.publicSite }}</a>
        <a :href="`/public/manual/?lang=${inChinese() ? 'zh' : 'en'}`" target="_blank">{{ words.manual }}</a>
      </p>
    </form>
    <TryIt v-if="people.length && !account" :people="people" :busy="sending.busy" @chosen="enterAs" />
  </main>
</template>

<style scoped>
main {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-6) 5rem;
  min-height: calc(100vh - var(--above));
  padding: var(--gap-6) var(--gap-4);
  place-content: center;
}
form {
  display: grid;
  gap: var(--gap-4);
  width: min(100%, 22rem);
}
.farewell {
  display: grid;
  gap: var(--gap-2);
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--lantern);
}
header {
  display: grid;
  grid-template-rows: minmax(56px, auto);
  gap: var(--gap-2);
  margin-bottom: var(--gap-2);
}
.public {
  display: flex;
  flex-wrap: wrap;
  justify-content: center;
  gap: 0 var(--gap-6);
}
.public a {
  min-height: var(--touch);
  align-content: center;
}
</style>
