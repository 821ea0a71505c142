<script setup lang="ts">
import { onScopeDispose, shallowRef } from 'vue'
import { useAction } from '../../api/action'
import { id } from '../../router/router'
import { account } from '../../session/session'
import { isElder, setElder } from '../../ui/elder'
import ManualLink from '../../ui/ManualLink.vue'
import { inChinese, setLanguage, words } from '../../words/words'
import BundlePicker from './BundlePicker.vue'
import type { KnownValues } from './checks/check'
import { recountInWorker } from './count'
import { fetchBundle } from './download'
import Result from './Result.vue'
import type { Recount } from './verify'
import { t } from './words'

// Lets anyone recount a vote in their browser. Files and typed values never leave the device.

const knownValues = shallowRef<KnownValues>({})
/** The last bundle, kept so that it can be checked again with other known values. */
const bundleFile = shallowRef<Blob>()
const progress = shallowRef({ done: 0, total: 0 })
const counting = useAction()
const result = shallowRef<Recount | null>(null)

async function recount(bundle: Blob) {
  bundleFile.value = bundle
  const reply = await recountInWorker(await bundle.arrayBuffer(), knownValues.value, (done, total) => {
    progress.value = { done, total }
  })
  result.value = reply.kind === 'counted' ? reply.recount : null
  if (reply.kind === 'unreadable')
    counting.error = t.unreadable + words.colon + (t.unreadableWhy[reply.why]?.(reply.where) ?? reply.why)
}

function startRecount(fileOrUrl: Blob | string) {
  progress.value = { done: 0, total: 0 }
  void counting.run(
    async () => recount(typeof fileOrUrl === 'string' ? await fetchBundleByUrl(fileOrUrl) : fileOrUrl),
    error => (counting.error = error instanceof BundleNotFound ? t.noSuchVote : t.failedToCount),
  )
}

class BundleNotFound extends Error {}

const UUID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/

/** Fetch a bundle, given any URL that contains the id of its vote. */
async function fetchBundleByUrl(address: string): Promise<Blob> {
  const vote = UUID.exec(address.toLowerCase())
  const bundle = vote && (await fetchBundle(vote[0], !!account.value))
  if (!bundle) throw new BundleNotFound()
  return bundle
}

function recountWithKnownValues(values: KnownValues) {
  knownValues.value = values
  startRecount(bundleFile.value!)
}

function restart() {
  knownValues.value = {}
  result.value = null
}

/** Recount the vote in the page's URL. A posted QR code adds the digest as the fragment, which no server sees. */
function recountFromLocation() {
  if (!id.value) return
  knownValues.value = location.hash ? { digest: location.hash.slice(1) } : {}
  startRecount(id.value)
}

recountFromLocation()
addEventListener('hashchange', recountFromLocation)
onScopeDispose(() => removeEventListener('hashchange', recountFromLocation))
</script>

<template>
  <div class="page">
    <header>
      <a href="/">
        <img src="/icon.svg" alt="" width="24" height="24" />
        {{ words.qiaotou }}
      </a>
      <button type="button" class="button plain" @click="setElder(!isElder)">
        {{ isElder ? t.usualText : t.largeText }}
      </button>
      <button
        type="button"
        class="button plain"
        :lang="inChinese() ? 'en' : 'zh-CN'"
        @click="setLanguage(inChinese() ? 'en' : 'zh-CN')"
      >
        {{ words.otherLanguage }}
      </button>
      <ManualLink />
    </header>
    <main>
      <section v-if="counting.busy" class="counting" role="status">
        <h1>{{ t.counting }}</h1>
        <progress :value="progress.done" :max="progress.total || 1" :aria-label="t.counting" />
        <p class="soft">
          {{ progress.total ? t.counted(progress.done.toLocaleString(), progress.total.toLocaleString()) : t.reading }}
        </p>
      </section>
      <Result
        v-else-if="result"
        :recount="result"
        :known="knownValues"
        @restart="restart"
        @compare="recountWithKnownValues"
      />
      <BundlePicker v-else :error="counting.error" @file="startRecount" @address="startRecount" />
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
}
</style>
