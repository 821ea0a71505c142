<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useAction } from '../../api/action'
import { isFinal } from '../../api/call'
import { api } from '../../api/client'
import { href } from '../../api/routes'
import type { ListedPerson, ListedStaff } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { isLocal, readPlaces, readStaff, slips, staff } from '../accounts/staff'
import { t as accounts } from '../words'
import { dropSlips, issue, issuing, progress, TIMEOUT_S } from './issuing'
import Listed from './Listed.vue'
import { waitsForPassword, wasMailed, withLostOutcomes } from './slips'
import Slips from './Slips.vue'
import Unlisted from './Unlisted.vue'
import { t } from './words'

/** Accounts from a list of staff: it is checked, then loaded, and then the invitation slips are printed. */
const emit = defineEmits<{ saved: [] }>()

const file = shallowRef<File>()
const found = shallowRef<ListedStaff>()
const ending = ref<string[]>([])
const isLoaded = ref(false)
const wasPrinted = ref(false)
const withMailed = ref(false)
const sending = useAction()
const reading = useAction()

const count = (outcome: ListedPerson['outcome']) =>
  found.value?.people.filter(each => each.outcome === outcome).length ?? 0
const fresh = computed(() => count('new'))
const extended = computed(() => count('extended'))
const known = computed(() => count('known'))
const merged = computed(() =>
  (found.value?.people ?? [])
    .filter(each => each.rows.length > 1 && each.outcome !== 'known')
    .map(each => t.inRows(each.display_name, each.rows)),
)
const changing = computed(() => (isLoaded.value ? 0 : fresh.value + extended.value))
const ended = computed(() => found.value?.people.flatMap(each => each.unlisted ?? []).filter(each => each.ended).length)
const mailed = computed(() => found.value?.people.filter(each => each.mailed).length)
const waiting = computed(() =>
  (staff.value ?? []).filter(
    each => waitsForPassword(each) && !slips.value.some(slip => slip.account_id === each.account_id),
  ),
)
const waits = (person: ListedPerson): boolean => waiting.value.some(each => each.account_id === person.account_id)
const knownWaiting = computed(() => found.value?.people.filter(each => each.outcome !== 'new' && waits(each)).length)
const waitingMailed = computed(() => waiting.value.filter(wasMailed).length)
const toInvite = computed(() => waiting.value.filter(each => withMailed.value || !wasMailed(each)))

async function choose(event: Event) {
  file.value = (event.target as HTMLInputElement).files?.[0]
  found.value = undefined
  ending.value = []
  sending.error = ''
  if (file.value) await sending.run(check)
}

/** A browser says nothing when the same file is chosen again, although it may have been corrected. */
function forget(event: Event) {
  ;(event.target as HTMLInputElement).value = ''
  file.value = undefined
  found.value = undefined
}

function upload(isOnlyChecked: boolean): Promise<ListedStaff> {
  const body = new FormData()
  body.append('dry_run', String(isOnlyChecked))
  if (ending.value.length) body.append('ending', ending.value.join(','))
  body.append('file', file.value!)
  return api.post('/staff-lists', body, { timeoutS: TIMEOUT_S })
}

/** An import of this file got no answer, and may have been carried out. */
let isUnsure = false

async function check() {
  const [answer] = await Promise.all([upload(true), readPlaces(true), reading.run(readStaff)])
  found.value = answer
  isLoaded.value = isUnsure = false
}

async function load() {
  const answer = await upload(false)
  if (isUnsure) await readStaff()
  found.value = isUnsure ? withLostOutcomes(answer, found.value!) : answer
  const opened = found.value.people.filter(each => each.outcome === 'new' && !each.mailed && (!isUnsure || waits(each)))
  ending.value = []
  isLoaded.value = true
  isUnsure = false
  await issue(opened.map(each => each.account_id!))
  emit('saved')
}

function loadFailed(error: unknown) {
  if (isFinal(error)) return
  isUnsure = true
  sending.error = t.notSure
}

async function issueAgain() {
  if (confirm(t.reallyAgain(toInvite.value.length))) await issue(toInvite.value.map(each => each.account_id))
}

function print() {
  window.print()
  wasPrinted.value = true
}

// Slips that are added have not been printed.
watch(slips, () => (wasPrinted.value = false))
void reading.run(() => Promise.all([readStaff(), readPlaces(true)]))
</script>

<template>
  <article class="staff-file">
    <h2>{{ t.title }}</h2>
    <div class="list">
      <p>{{ t.how }} <a :href="href('/staff-lists/sample')" download>{{ t.template }}</a></p>
      <p class="soft">{{ t.postsHow }}</p>
      <p class="soft">{{ t.phoneHow }}</p>
      <div class="field">
        <label for="staff-file">{{ t.file }}</label>
        <input id="staff-file" class="input" type="file" aria-describedby="staff-file-how" :disabled="sending.busy || issuing.busy" @click="forget" @change="choose">
        <p id="staff-file-how" class="soft">{{ t.fileHow }}</p>
      </div>
      <ErrorMessage :error="sending.error" />
      <p v-if="sending.busy && !found" role="status">{{ t.checking }}</p>
      <template v-if="found">
        <p v-if="isLoaded" role="status">{{ t.loaded(fresh, extended) }} {{ ended ? t.endedPosts(ended) : '' }} {{ mailed ? t.mailed(mailed) : '' }}</p>
        <p v-else role="status">{{ t.preview(fresh, extended, known) }}</p>
        <p v-if="knownWaiting">{{ t.knownWaiting(knownWaiting) }}</p>
        <p v-if="found.faults.length" class="fault">{{ t.faultsBelow(found.faults.length) }}</p>
        <p v-if="merged.length && !isLoaded" class="fault" role="status">{{ t.namesakes(merged) }}</p>
        <Unlisted v-model="ending" :people="found.people" :is-loaded="isLoaded" :disabled="sending.busy" />
        <button v-if="changing || ending.length" type="button" class="button main" :disabled="sending.busy || issuing.busy" @click="sending.run(load, loadFailed)">{{ ending.length ? t.loadAndEnd(changing, ending.length) : t.load(changing) }}</button>
      </template>
    </div>

    <section v-if="slips.length || waiting.length || progress || issuing.error || reading.error">
      <h3>{{ t.slips }}</h3>
      <ErrorMessage :error="issuing.error || reading.error" />
      <p v-if="progress" role="status">{{ progress }}</p>
      <template v-else>
        <template v-if="slips.length">
          <p>{{ t.slipsHow }}</p>
          <p v-if="slips.some(each => isLocal(each.link))" class="fault">{{ accounts.localLink }}</p>
          <button type="button" class="button main" @click="print">{{ t.print(slips.length) }}</button>
          <button v-if="wasPrinted" type="button" class="button" @click="dropSlips">{{ t.printed }}</button>
          <Slips :slips="slips" />
        </template>
        <template v-if="waiting.length">
          <p>{{ t.waiting(waiting.length) }} <span class="soft">{{ t.againHow }}</span></p>
          <label v-if="waitingMailed"><input v-model="withMailed" type="checkbox"> {{ t.withMailed(waitingMailed) }}</label>
          <button v-if="toInvite.length" type="button" class="button" :disabled="issuing.busy" @click="issueAgain">{{ t.again(toInvite.length) }}</button>
        </template>
      </template>
    </section>
    <Listed v-if="found" :list="found" />
  </article>
</template>

<style scoped>
.staff-file,
.list,
section {
  display: grid;
  gap: var(--gap-4);
  grid-template-columns: minmax(0, 1fr);
}
.staff-file {
  max-width: 62rem;
  margin: 0 auto;
  padding: var(--gap-4);
}
h2 {
  font-size: var(--size-xl);
}
h3 {
  margin: 0;
  font-size: var(--size-m);
}
.staff-file > section {
  padding-top: var(--gap-4);
  border-top: 1px solid var(--line);
}
.button {
  justify-self: start;
}
</style>
