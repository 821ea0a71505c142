<script setup lang="ts">
import { computed, onBeforeUnmount, provide, ref } from 'vue'
import { WriteEntryLimits } from '../../api/lengths'
import { isTooShort } from '../../api/limits'
import { useQuery } from '../../api/query'
import type { DiaryEntryView, WriteEntry } from '../../api/types'
import DiaryEntries from '../../care/round/DiaryEntries.vue'
import EndCommitment from '../../care/round/EndCommitment.vue'
import HouseholdPicker from '../../care/round/HouseholdPicker.vue'
import { awaitsAnswer, todayPath } from '../../care/round/link'
import { buildDiaryReport } from '../../care/round/report'
import { VISIT_OUTCOMES, t } from '../../care/round/words'
import Watches from '../../care/Watches.vue'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import TextField from '../../forms/TextField.vue'
import { entries, pendingCaseUrl, type Submission } from '../../outbox/outbox'
import { ASKED_AT } from '../../outbox/unseen'
import { latestEntriesUrl, readHomes, redactDiary } from '../../place/offlineLedger'
import { navigate, id } from '../../router/router'
import { hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import PageSection from '../../ui/layout/PageSection.vue'
import { usePageClass } from '../../ui/pageClass'
import { nameOf } from '../../words/words'
import Frame from '../Frame.vue'
import VisitLinks from '../residents/VisitLinks.vue'
import ClearableChoice from './ClearableChoice.vue'
import CorrectionForm from './CorrectionForm.vue'
import SpeakerField from './SpeakerField.vue'
import VisitsQuestion from './VisitsQuestion.vue'
import WithdrawalForm from './WithdrawalForm.vue'

// Writes a diary entry: a household visit, or something heard on the round.

const VISIT_INTERVAL_DAYS = [7, 30, 90]

const routeHousehold = id.value === 'new' ? null : id.value
const promiseId = location.hash.slice(1) || null
const initialValues = {
  household: routeHousehold,
  met: null as Required<WriteEntry>['met'],
  heard: '',
  person: null as string | null,
  confidential: false,
  /** The entry fulfils the earlier promise `promiseId`. */
  isKept: false,
  /** The entry makes a new promise: `promise`, due on `promiseBy`. */
  promises: false,
  promise: '',
  promiseBy: localDay(1),
  /** The interval of regular visits; `why` is their reason. */
  everyDays: null as number | null,
  why: '',
}
const form = useForm({ draft: `diary ${id.value} ${promiseId ?? ''}`, initial: initialValues })
const { values } = form
/** Whether an unsent entry is being edited. It can then be moved to any household. */
const isOutboxCorrection = !!history.state?.draft
// Discard a draft that holds only a household: the next entry is probably about a different one.
onBeforeUnmount(() => {
  const hasOnlyHousehold =
    values.household !== routeHousehold &&
    JSON.stringify({ ...values, household: routeHousehold }) === JSON.stringify(initialValues)
  const willReturn = !!history.state?.visit
  if (hasOnlyHousehold && !isOutboxCorrection && !willReturn) form.reset()
})

const homesQuery = readHomes()
const roundQuery = useQuery(() => '/round')
provide(ASKED_AT, roundQuery.at)
const earlierEntriesQuery = useQuery(() => latestEntriesUrl(values.household || null), { stored: redactDiary })
const reload = () => [earlierEntriesQuery, roundQuery, homesQuery].forEach(each => void each.refresh())
const home = computed(() => homesQuery.data.value?.items.find(({ code }) => code === values.household))
const subtitle = computed(() => {
  const { visits_about: about, visits_due_on: dueOn, visits_every_days: days } = home.value ?? {}
  return [about, dueOn && t.plan(days!, formatFullDate(dueOn))].filter(Boolean).join(' · ')
})
const linkedPromise = computed(() => roundQuery.data.value?.items.find(item => item.commitment_id === promiseId))
const changedVisits = computed(() =>
  roundQuery.data.value?.items.find(each => each.household === values.household && awaitsAnswer(each)),
)
const unsentEntries = computed(() =>
  entries.value.filter(
    ({ kind, state, body }) => kind === 'diary' && state === 'waiting' && body.household === routeHousehold,
  ),
)
/** The linked promise, or else the household's regular visits. */
const endableCommitmentId = computed(() => promiseId ?? (routeHousehold && home.value?.visits))
const isConfidential = computed(() => values.confidential || !!linkedPromise.value?.confidential)

/** The name of the household that a correction moved an entry to. */
const movedTo = ref('')
function onCorrected(newHousehold: string | null, entry: DiaryEntryView) {
  reload()
  if (newHousehold === entry.household) return
  // The promise moves with its entry, so it can no longer be fulfilled from this page.
  if (promiseId && entry.promise) navigate(todayPath())
  else movedTo.value = nameOf(homesQuery.data.value?.items.find(({ code }) => code === newHousehold)) || t.noHome
}

/** Throws: Error, if the entry is incomplete. */
function validate(): void {
  const { household, met, heard, isKept, promises, promise, promiseBy, everyDays, why } = values
  if (promises && (isTooShort(promise, WriteEntryLimits.promise) || !promiseBy)) throw new Error(t.needsPromise)
  if (everyDays && household && isTooShort(why, WriteEntryLimits.visits_about)) throw new Error(t.needsWhy)
  const hasContent = (met && household) || promises || isKept || heard.trim()
  if (!hasContent) throw new Error(t.needsSomething)
}

function buildEntry(): Omit<Submission<'/diary'>, 'path' | 'next'> {
  const { household, person, met, heard, isKept, promises, promiseBy, everyDays, why } = values
  const confidential = isConfidential.value
  const summary = heard.trim() || linkedPromise.value?.about || t.metHow[met!] || values.promise.trim()
  return {
    kind: 'diary',
    title: confidential ? t.confidentialEntry : [nameOf(home.value), summary].filter(Boolean).join(' · '),
    body: {
      heard: heard.trim() || (isKept ? t.isKept : ''),
      ...(household && { household }),
      ...(met && household && { met }),
      ...(person && { person_id: person }),
      ...(confidential && { confidential }),
      ...(promises && { promise: values.promise.trim(), promise_by: promiseBy }),
      ...(everyDays && household && { every_days: everyDays, visits_about: why.trim() }),
      ...(isKept && { keeps: promiseId }),
    },
    times: { done_at: Date.now() },
  }
}

async function save() {
  validate()
  await form.enqueue({ ...buildEntry(), path: '/diary' })
  navigate(todayPath())
}

async function saveAndReport() {
  if (!values.heard.trim()) throw new Error(t.needsReportWords)
  validate()
  const report = buildDiaryReport(values.heard.trim(), home.value, isConfidential.value)
  await form.enqueue({ ...report, next: [{ ...buildEntry(), path: pendingCaseUrl('diary') }] })
  navigate(todayPath())
}

usePageClass('has-sticky-buttons')
</script>

<template>
  <Frame :title="nameOf(home) || t.write" :subtitle="subtitle" :back="todayPath()">
    <AppForm :form="form" :action="save">
      <p v-if="unsentEntries.length">
        <a href="/diary">{{ t.unsentHere(unsentEntries.length) }}</a>
      </p>
      <VisitsQuestion
        v-if="changedVisits"
        :key="changedVisits.commitment_id"
        :visits="changedVisits"
        @answered="reload"
      />
      <CheckboxField
        v-if="linkedPromise"
        class="card"
        v-model="values.isKept"
        :label="t.isKept"
        :hint="linkedPromise.about"
      />
      <HouseholdPicker
        v-if="!routeHousehold || (isOutboxCorrection && !promiseId)"
        v-model="values.household"
        :none-label="t.noHome"
        @update:model-value="values.person = null"
      />
      <VisitLinks
        v-if="values.household && !isOutboxCorrection && hasRole('grid_worker')"
        :household="values.household"
      />
      <FormField v-if="values.household && !promiseId" :label="t.met" :hint="home?.visits ? t.metForVisit : ''" group>
        <ClearableChoice v-model="values.met" class="choice" :values="VISIT_OUTCOMES" :labels="t.metHow" />
      </FormField>
      <div class="field">
        <div class="above">
          <label for="heard" class="label">{{ t.heard }}</label>
          <label class="tick">
            <input
              type="checkbox"
              :checked="isConfidential"
              :disabled="linkedPromise?.confidential"
              aria-describedby="confidential-how"
              @change="values.confidential = !values.confidential"
            />
            <span>{{ t.confidential }}</span>
          </label>
        </div>
        <p v-show="isConfidential" id="confidential-how" class="soft">{{ t.confidentialHow }}</p>
        <TextField
          id="heard"
          v-model="values.heard"
          label=""
          rows="3"
          v-bind="WriteEntryLimits.heard"
          :placeholder="t.heardHow"
        />
      </div>
      <SpeakerField
        v-if="values.household"
        v-model="values.person"
        :household="values.household"
        :confidential="isConfidential"
      />
      <div class="field">
        <CheckboxField v-model="values.promises" :label="t.promise" />
        <div v-if="values.promises" class="promise">
          <TextField
            v-model="values.promise"
            v-bind="WriteEntryLimits.promise"
            :label="t.promise"
            hide-label
            :placeholder="t.promiseHow"
          />
          <TextField v-model="values.promiseBy" type="date" :label="t.promiseBy" hide-label />
        </div>
      </div>
      <FormField v-if="values.household && !home?.visits && !promiseId" :label="t.visitAgain" group>
        <ClearableChoice
          v-model="values.everyDays"
          class="periods"
          :values="VISIT_INTERVAL_DAYS"
          :labels="t.everyDays"
        />
        <TextField
          v-if="values.everyDays"
          v-model="values.why"
          v-bind="WriteEntryLimits.visits_about"
          :label="t.why"
          hide-label
          :placeholder="t.whyHow"
        />
        <p v-if="values.everyDays && isConfidential" class="soft">{{ t.whyIsOpen }}</p>
      </FormField>
      <p v-if="isConfidential && !promiseId" class="soft">{{ t.reportedInConfidence }}</p>
      <div class="form-buttons last">
        <button class="button main">{{ t.save }}</button>
        <button v-if="!promiseId" id="report" type="button" class="button" @click="form.submit(saveAndReport)">
          {{ t.saveAndReport }}
        </button>
      </div>
    </AppForm>
    <div class="stack">
      <Watches v-if="values.household" :filter="{ household: values.household }" />
      <EndCommitment
        v-if="endableCommitmentId"
        :id="endableCommitmentId"
        :title="linkedPromise?.about ?? nameOf(home)"
        :label="promiseId ? t.noLonger : t.noMoreVisits"
      />
    </div>
    <p v-if="movedTo" class="card" role="status">{{ t.movedTo(movedTo) }}</p>
    <PageSection v-if="values.household && earlierEntriesQuery.data.value?.items.length" :heading="t.earlier">
      <DiaryEntries v-slot="{ entry }" :items="earlierEntriesQuery.data.value.items" :household="values.household">
        <CorrectionForm
          v-if="entry.correctable"
          :key="entry.corrected_at ?? ''"
          :entry="entry"
          @corrected="onCorrected($event, entry)"
        />
        <WithdrawalForm v-if="entry.withdrawable" :entry="entry" @withdrawn="reload" />
      </DiaryEntries>
    </PageSection>
  </Frame>
</template>

<style scoped>
form {
  gap: var(--gap-4);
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
  order: 1;
  bottom: var(--below, 0);
  display: grid;
  align-items: stretch;
  margin: 0 calc(-1 * var(--gap-4));
  padding: var(--gap-3) var(--gap-4);
  background: linear-gradient(transparent, var(--ground) 0.75rem);
  grid-auto-columns: 1fr;
  grid-auto-flow: column;
}
:root[data-room='desk'] .last {
  display: flex;
}
</style>
