<script setup lang="ts">
import { onScopeDispose, ref, shallowRef } from 'vue'
import { useAction } from '../../api/action'
import { id } from '../../router/router'
import { account } from '../../session/session'
import ManualLink from '../../ui/ManualLink.vue'
import { inChinese, setLanguage, words } from '../../words/words'
import type { Known } from './checks/check'
import Choose from './Choose.vue'
import { count } from './count'
import { fetchBundle } from './download'
import Result from './Result.vue'
import type { Recount } from './verify'
import { t } from './words'

/** Anybody recounts a vote on their own device. Nothing that they choose or type leaves it. */
const known = shallowRef<Known>({})
/** The file as it was chosen or fetched, to be counted again. */
const file = shallowRef<Blob>()
const done = ref(0)
const all = ref(0)
const counting = useAction()
const result = shallowRef<Recount | null>(null)
const elder = ref('elder' in document.documentElement.dataset)

async function check(get: () => Promise<Blob>) {
  done.value = all.value = 0
  await counting.run(
    async () => {
      file.value = await get()
      const answer = await count(
        await file.value.arrayBuffer(),
        known.value,
        (part, whole) => ([done.value, all.value] = [part, whole]),
      )
      if (answer.kind === 'counted') result.value = answer.recount
      else {
        result.value = null
        counting.error = `${t.unreadable}${inChinese() ? '：' : ': '}${t.unreadableWhy[answer.why]?.(answer.where) ?? answer.why}`
      }
    },
    error => {
      counting.error = error instanceof NoBundle ? t.noSuchVote : t.failedToCount
    },
  )
}

class NoBundle extends Error {}

const ID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/

/** Fetch the bundle of a vote by whatever address names it. */
async function fetched(address: string): Promise<Blob> {
  const vote = ID.exec(address.toLowerCase())
  const bundle = vote && (await fetchBundle(vote[0], !!account.value))
  if (!bundle) throw new NoBundle()
  return bundle
}

/** Count the same file again, with what the reader knows from elsewhere. */
function compare(values: Known) {
  known.value = values
  void check(async () => file.value!)
}

function another() {
  known.value = {}
  result.value = null
}

function enlarge() {
  elder.value = !elder.value
  if (elder.value) document.documentElement.dataset.elder = localStorage.elder = '1'
  else {
    delete document.documentElement.dataset.elder
    localStorage.removeItem('elder')
  }
}

/** The QR code of a posted result has its digest in the fragment, which no server is sent. */
function checkAddress() {
  if (!id.value) return
  known.value = location.hash ? { digest: location.hash.slice(1) } : {}
  void check(() => fetched(id.value))
}

checkAddress()
addEventListener('hashchange', checkAddress)
onScopeDispose(() => removeEventListener('hashchange', checkAddress))
</script>

<template>
  <div class="page">
    <header>
      <a href="/"><img src="/icon.svg" alt="" width="24" height="24">{{ words.qiaotou }}</a>
      <button type="button" class="button plain" @click="enlarge">{{ elder ? t.usualText : t.largeText }}</button>
      <button type="button" class="button plain" :lang="inChinese() ? 'en' : 'zh-CN'" @click="setLanguage(inChinese() ? 'en' : 'zh-CN')">{{ words.otherLanguage }}</button>
      <ManualLink />
    </header>
    <main>
      <section v-if="counting.busy" class="counting" role="status">
        <h1>{{ t.counting }}</h1>
        <progress :value="done" :max="all || 1" :aria-label="t.counting" />
        <p class="soft">{{ all ? t.counted(done.toLocaleString(), all.toLocaleString()) : t.reading }}</p>
      </section>
      <Result v-else-if="result" :recount="result" :known="known" @again="another" @compare="compare" />
      <Choose v-else :fault="counting.error" @file="chosen => check(async () => chosen)" @address="address => check(() => fetched(address))" />
    </main>
  </div>
</template>

<style scoped>
.page {
  max-width: 72rem;
  min-height: 100vh;
  margin: 0 auto;
  padding: var(--gap-3) var(--gap-4) var(--gap-12);
}
header {
  display: flex;
  align-items: center;
  margin-bottom: var(--gap-6);
}
header a:first-child {
  display: flex;
  align-items: center;
  gap: var(--gap-2);
  min-height: var(--touch);
  margin-right: auto;
  color: inherit;
  font-weight: 600;
  text-decoration: none;
}
header .manual {
  margin-left: 0;
}
header .button {
  padding: 0 var(--gap-2);
}
.counting {
  display: grid;
  gap: var(--gap-4);
  max-width: 32rem;
  margin: 0 auto;
  padding-top: 20vh;
}
progress {
  width: 100%;
  height: 0.75rem;
  accent-color: var(--river);
}
</style>
