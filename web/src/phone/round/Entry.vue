<script setup lang="ts">
import { computed, onBeforeUnmount, ref } from 'vue'
import { read } from '../../api/answers'
import { WriteEntryLimits } from '../../api/lengths'
import { isTooShort } from '../../api/limits'
import type { DiaryEntryView, WriteEntry } from '../../api/types'
import End from '../../care/round/End.vue'
import Entries from '../../care/round/Entries.vue'
import Household from '../../care/round/Household.vue'
import { reportOf } from '../../care/round/report'
import { MET, t } from '../../care/round/words'
import Watches from '../../care/Watches.vue'
import { draft } from '../../forms/legacyDraft'
import { entries, enqueue, pendingCaseUrl, type Submission } from '../../outbox/outbox'
import { lastEntries, readHomes, storedDiary } from '../../place/offlineLedger'
import { navigate, id } from '../../router/router'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { usePageClass } from '../../ui/pageClass'
import { nameOf } from '../../words/words'
import Frame from '../Frame.vue'
import Choices from './Choices.vue'
import Correction from './Correction.vue'
import Speaker from './Speaker.vue'
import Withdrawal from './Withdrawal.vue'

/** One entry of the diary: a visit to a household, or what somebody has heard on the way. */
const PERIODS = [7, 30, 90]

const household = id.value === 'new' ? null : id.value
/** The promise that the link was about. */
const promised = location.hash.slice(1) || null
const blank = {
  household,
  met: null as Required<WriteEntry>['met'],
  heard: '',
  person: null as string | null,
  confidential: false,
  isKept: false,
  promises: false,
  promise: '',
  promiseBy: localDay(1),
  everyDays: null as number | null,
  why: '',
}
const form = draft(`diary ${id.value} ${promised ?? ''}`, blank, [])
const { fields } = form
/** What waits to be sent can be moved to another household, wherever it was begun. */
const isCorrected = !!history.state?.draft
const fault = ref('')
// A household that was only chosen must not wait in the next entry, which is about another.
onBeforeUnmount(() => {
  const isOnlyChosen =
    fields.value.household !== household && JSON.stringify({ ...fields.value, household }) === JSON.stringify(blank)
  if (isOnlyChosen && !isCorrected) form.clear()
})

const homes = readHomes()
const round = read(() => '/round')
const earlier = read(() => lastEntries(fields.value.household || null), { stored: storedDiary })
const readAgain = () => [earlier, round, homes].forEach(each => void each.refresh())
const home = computed(() => homes.answer.value?.items.find(({ code }) => code === fields.value.household))
const promise = computed(() => round.answer.value?.items.find(({ commitment_id: each }) => each === promised))
const unsent = computed(() =>
  entries.value.filter(
    ({ kind, state, body }) => kind === 'diary' && state === 'waiting' && body.household === household,
  ),
)
/** What this page can end: the promise, or the regular visits. */
const ending = computed(() => promised ?? (household && home.value?.visits))
const isConfidential = computed(() => fields.value.confidential || !!promise.value?.confidential)

/** Where a correction has moved an entry. Its promise goes with it, and cannot be kept from this page. */
const movedTo = ref('')
function corrected(to: string | null, entry: DiaryEntryView) {
  readAgain()
  if (to === entry.household) return
  if (promised && entry.promise) navigate('/today')
  else movedTo.value = nameOf(homes.answer.value?.items.find(({ code }) => code === to)) || t.noHome
}

function faultOf(reports: boolean): string {
  const { met, heard, isKept, promises, promise: owed, promiseBy, everyDays, why } = fields.value
  if (reports && !heard.trim()) return t.needsReportWords
  if (promises && (isTooShort(owed, WriteEntryLimits.promise) || !promiseBy)) return t.needsPromise
  if (everyDays && fields.value.household && isTooShort(why, WriteEntryLimits.visits_about)) return t.needsWhy
  return (met && fields.value.household) || promises || isKept || heard.trim() ? '' : t.needsSomething
}

async function submit(reports: boolean) {
  fault.value = faultOf(reports)
  if (fault.value) return
  const { met, heard, isKept, promises, promise: owed, promiseBy, everyDays, why } = fields.value
  // Keeping the entry clears the form.
  const [visited, address] = [fields.value.household, nameOf(home.value)]
  const confidential = isConfidential.value
  const title = heard.trim() || promise.value?.about || t.metHow[met!] || owed.trim()
  const entry: Omit<Submission<'/diary'>, 'path' | 'next'> = {
    kind: 'diary',
    title: confidential ? t.confidentialEntry : [address, title].filter(Boolean).join(' · '),
    body: {
      heard: heard.trim() || (isKept ? t.isKept : ''),
      ...(fields.value.household && { household: fields.value.household }),
      ...(met && fields.value.household && { met }),
      ...(fields.value.person && { person_id: fields.value.person }),
      ...(confidential && { confidential }),
      ...(promises && { promise: owed.trim(), promise_by: promiseBy }),
      ...(everyDays && visited && { every_days: everyDays, visits_about: why.trim() }),
      ...(isKept && { keeps: promised }),
    },
    times: { done_at: Date.now() },
    isPrivate: confidential,
  }
  if (reports) {
    const next = [{ ...entry, path: pendingCaseUrl('diary') }]
    await enqueue({ ...reportOf(heard.trim(), home.value, confidential), draft: form, next })
  } else await enqueue({ ...entry, path: '/diary', draft: form })
  navigate('/today')
}

usePageClass('has-sticky-buttons')
</script>

<template>
  <Frame back="/today">
    <form novalidate @submit.prevent="submit($event.submitter?.id === 'report')">
      <header>
        <h1>{{ nameOf(home) || t.write }}</h1>
        <p v-if="home?.visits_about" class="soft">{{ home.visits_about }}</p>
        <p v-if="home?.visits_due_on" class="soft">{{ t.plan(home.visits_every_days!, formatFullDate(home.visits_due_on)) }}</p>
        <p v-if="unsent.length"><a href="/diary">{{ t.unsentHere(unsent.length) }}</a></p>
      </header>
      <p v-if="promise" class="card"><label class="tick"><input v-model="fields.isKept" type="checkbox"><span>{{ t.isKept }}<small class="soft">{{ promise.about }}</small></span></label></p>
      <Household v-if="!household || (isCorrected && !promised)" v-model="fields.household" :none="t.noHome" @update:model-value="fields.person = null" />
      <fieldset v-if="fields.household && !promised" class="field">
        <legend>{{ t.met }}</legend>
        <Choices v-model="fields.met" class="choice" :values="MET" :names="t.metHow" />
      </fieldset>
      <div class="field">
        <div class="above">
          <label for="heard" class="label">{{ t.heard }}</label>
          <label class="tick">
            <input type="checkbox" :checked="isConfidential" :disabled="promise?.confidential" aria-describedby="confidential-how" @change="fields.confidential = !fields.confidential">
            <span>{{ t.confidential }}</span>
          </label>
        </div>
        <p v-show="isConfidential" id="confidential-how" class="soft">{{ t.confidentialHow }}</p>
        <textarea id="heard" v-model="fields.heard" class="input" rows="3" v-bind="WriteEntryLimits.heard" :placeholder="t.heardHow" />
      </div>
      <Speaker v-if="fields.household" v-model="fields.person" :household="fields.household" :confidential="isConfidential" />
      <div class="field">
        <label class="tick"><input v-model="fields.promises" type="checkbox"><span>{{ t.promise }}</span></label>
        <div v-if="fields.promises" class="promise">
          <input v-model="fields.promise" class="input" v-bind="WriteEntryLimits.promise" :aria-label="t.promise" :placeholder="t.promiseHow">
          <input v-model="fields.promiseBy" class="input" type="date" :aria-label="t.promiseBy">
        </div>
      </div>
      <fieldset v-if="fields.household && !home?.visits && !promised" class="field">
        <legend>{{ t.visitAgain }}</legend>
        <Choices v-model="fields.everyDays" class="periods" :values="PERIODS" :names="t.everyDays" />
        <input v-if="fields.everyDays" v-model="fields.why" class="input" v-bind="WriteEntryLimits.visits_about" :aria-label="t.why" :placeholder="t.whyHow">
        <p v-if="fields.everyDays && isConfidential" class="soft">{{ t.whyIsOpen }}</p>
      </fieldset>
      <p v-if="isConfidential && !promised" class="soft">{{ t.reportedInConfidence }}</p>
      <ErrorMessage :error="fault" />
      <div class="last">
        <button class="button main">{{ t.save }}</button>
        <button v-if="!promised" id="report" class="button">{{ t.saveAndReport }}</button>
      </div>
      <Watches v-if="fields.household" :of="{ household: fields.household }" />
      <End v-if="ending" :id="ending" :title="promise?.about ?? nameOf(home)" :label="promised ? t.noLonger : t.noMoreVisits" />
    </form>
    <p v-if="movedTo" class="card" role="status">{{ t.movedTo(movedTo) }}</p>
    <section v-if="fields.household && earlier.answer.value?.items.length">
      <h2>{{ t.earlier }}</h2>
      <Entries v-slot="{ entry }" :items="earlier.answer.value.items">
        <Correction v-if="entry.correctable" :key="entry.corrected_at ?? ''" :entry="entry" @corrected="to => corrected(to, entry)" />
        <Withdrawal v-if="entry.withdrawable" :entry="entry" @withdrawn="readAgain" />
      </Entries>
    </section>
  </Frame>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-6);
}
section {
  margin-top: var(--gap-6);
}
.above {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: 0 var(--gap-3);
}
.promise,
.periods {
  display: grid;
  gap: var(--gap-2);
}
.promise {
  grid-template-columns: 3fr 2fr;
}
.periods {
  grid-template-columns: repeat(auto-fit, minmax(6rem, 1fr));
}
.periods :deep(.button) {
  width: 100%;
}
.last {
  position: sticky;
  bottom: calc(3.75rem + env(safe-area-inset-bottom));
  display: grid;
  gap: var(--gap-2);
  margin: 0 calc(-1 * var(--gap-4));
  padding: var(--gap-3) var(--gap-4);
  background: linear-gradient(transparent, var(--ground) 0.75rem);
  grid-auto-columns: 1fr;
  grid-auto-flow: column;
}
</style>
