<script setup lang="ts">
import { computed, watch } from 'vue'
import { url } from '../api/routes'
import type { WatchView } from '../api/types'
import AppForm from '../forms/AppForm.vue'
import { useForm } from '../forms/form'
import TextField from '../forms/TextField.vue'
import { entries, enqueue } from '../outbox/outbox'
import { unseenSince } from '../outbox/unseen'
import { navigateWithPrefill } from '../place/prefill'
import { account, hasRole, renewing } from '../session/session'
import { daysBetween, localDay } from '../time/calendar'
import { HOUR_MS } from '../time/clock'
import { formatFullDate, formatDateTime, formatRelative } from '../time/format'
import { localized } from '../words/words'
import EndCommitment from './round/EndCommitment.vue'
import WatchContacts from './WatchContacts.vue'
import { t } from './words'

/** A neighbour watch, with buttons to check in or report an absence. Works offline. */
const {
  agreement,
  caseId,
  askedAt = Infinity,
} = defineProps<{
  agreement: WatchView
  caseId?: string | null | undefined
  /** When the request that loaded `agreement` was sent. */
  askedAt?: number | undefined
}>()
const emit = defineEmits<{ changed: [] }>()
const path = `/watches/${agreement.commitment_id}`
const renewalLink = computed(() => (agreement.renewal ? path : '/watches/new'))
const isCareStaff = hasRole('grid_worker') || hasRole('clerk')
const handlesCases = hasRole('dispatcher') || hasRole('committee') || hasRole('department')
const absenceForm = useForm({ draft: false, initial: { until: localDay(7) }, keepValues: true })
const hasEnded = computed(() => agreement.state === 'ended')
const isMissed = computed(() => agreement.state !== 'open' && !hasEnded.value)
const isAway = computed(() => (agreement.away_until ?? '') >= localDay())
const isDueToday = computed(() => daysBetween(localDay(), agreement.expected_at) <= 0)
const isWatchedPerson = agreement.role === 'person'
/** Whether the absence being entered ends after the last day that counts as a short one. */
const isLongAbsence = computed(() => absenceForm.values.until > (agreement.short_absence_until ?? localDay()))
const mayReport = !isWatchedPerson && (hasRole('grid_worker') || hasRole('resident'))
const isSharedPhone = computed(() => !!account.value?.shared_phone)
const stateLabel = computed(() =>
  agreement.state === 'missed' && !agreement.neighbours ? '' : t.states[agreement.state],
)
const statusText = computed(() => {
  if (hasEnded.value) return t.endedBeforeCase
  if (caseId && !isMissed.value) return isAway.value ? t.awayBeforeCase : t.wellBeforeCase
  if (isMissed.value) return t.missedSince(formatDateTime(agreement.expected_at))
  if (isAway.value) return t.awayUntil(formatFullDate(agreement.away_until!))
  return (isWatchedPerson ? t.ownExpected : t.expected)(formatDateTime(agreement.expected_at))
})
const unsentEntries = computed(() =>
  entries.value.filter(each => each.path.startsWith(path) && each.state !== 'arrived'),
)
/** An early check-in may not change the due time, so the card confirms it for this long. */
const RECEIPT_MS = 12 * HOUR_MS
const receiptText = computed(() => {
  const arrived = entries.value.filter(each => each.path.startsWith(path) && each.state === 'arrived')
  const lastSentAt = Math.max(0, ...arrived.map(({ keptAt }) => keptAt))
  if (isMissed.value || unsentEntries.value.length || Date.now() - lastSentAt >= RECEIPT_MS) return ''
  return t.received(formatRelative(lastSentAt))
})
const isAnswered = computed(() => unseenSince(askedAt).some(each => each.path.startsWith(path)))
const isWaiting = computed(() => unsentEntries.value.some(({ state }) => state === 'waiting'))
watch(isWaiting, () => {
  if (!isWaiting.value) emit('changed')
})

const outboxFields = () => ({
  kind: 'watch' as const,
  title: localized(agreement.address),
  times: { done_at: Date.now() },
})
const checkIn = () => enqueue({ ...outboxFields(), path: url('/watches/{commitment_id}/signs', agreement), body: {} })
const reportAbsence = (until: string) =>
  enqueue({ ...outboxFields(), path: url('/watches/{commitment_id}/absence', agreement), body: { until } })

/** Open the report form as a danger to life at this address. It has a draft of its own. */
const reportDanger = (text: string) =>
  navigateWithPrefill(`/reports/${agreement.commitment_id}`, {
    text,
    danger: true,
    address: agreement.address.zh,
    grid: agreement.grid ?? null,
  })

async function leave() {
  const questionForHelper = agreement.role === 'neighbour' ? t.reallyLeave : t.reallyLeaveKin
  if (!confirm(isWatchedPerson ? t.reallyWithdraw : questionForHelper)) return
  await enqueue({ ...outboxFields(), path: url('/watches/{commitment_id}/leave', agreement), body: {}, times: {} })
}
</script>

<template>
  <li class="card" :class="{ missed: isMissed }">
    <div>
      <p class="soft">{{ [t.watch, stateLabel].filter(Boolean).join(' · ') }}</p>
      <p class="address">{{ localized(agreement.address) }}</p>
      <p v-if="agreement.person">{{ t.person(agreement.person.name, agreement.person.age) }}</p>
      <p v-if="isCareStaff && agreement.has_arrived" class="soft">{{ t.arrived }}</p>
      <p class="when" role="status">{{ statusText }}</p>
      <p v-if="isAway && agreement.away_reported_by" class="soft">{{ t.awayBy[agreement.away_reported_by] }}</p>
      <p v-else class="soft">{{ t.lookFor(agreement.about) }}</p>
      <p v-if="isCareStaff && !hasEnded && agreement.neighbours < 2">
        {{ agreement.neighbours ? t.short : t.noNeighbours }}
        <a :href="renewalLink">{{ t.agreeAgain }}</a>
      </p>
      <p v-if="isMissed" class="soft">{{ t.rescue }}</p>
      <p v-if="receiptText" role="status">{{ receiptText }}</p>
      <p v-for="entry in unsentEntries" :key="entry.key" :class="{ fault: entry.problem }" role="status">
        {{ entry.problem ? [entry.problem.title, entry.problem.detail].join(' ') : t.noted }}
      </p>
    </div>
    <WatchContacts
      v-if="(isMissed || caseId) && (isCareStaff || (handlesCases && caseId))"
      :of="agreement"
      :case-id="caseId"
    />
    <div v-if="!isAnswered && (isMissed || !caseId) && (isCareStaff || hasRole('resident'))">
      <div class="choice">
        <button type="button" class="button" :class="{ main: isMissed || isDueToday }" @click="checkIn">
          {{ isAway ? t.back : t.well }}
        </button>
        <button v-if="!isAway" type="button" class="button" @click="reportAbsence(localDay())">{{ t.away }}</button>
      </div>
      <div v-if="isMissed && mayReport" class="choice dangers">
        <button
          v-for="{ label, text } in t.dangers"
          :key="label"
          type="button"
          class="button"
          @click="reportDanger(text)"
        >
          {{ label }}
        </button>
      </div>
      <details class="fold">
        <summary>{{ t.more }}</summary>
        <div class="stack">
          <AppForm
            :form="absenceForm"
            :action="() => reportAbsence(absenceForm.values.until)"
            :submit-label="t.save"
            :disabled="isLongAbsence && isSharedPhone"
            secondary
          >
            <TextField
              v-model="absenceForm.values.until"
              :label="t.awayLonger"
              type="date"
              :min="localDay()"
              :max="localDay(90)"
              required
            />
            <p v-if="isLongAbsence && !isSharedPhone && !hasRole('grid_worker')" class="soft">{{ t.longAbsence }}</p>
          </AppForm>
          <EndCommitment
            v-if="isCareStaff"
            :id="agreement.commitment_id"
            :title="localized(agreement.address)"
            :label="t.endWatch"
            :hint="t.endWatchHow"
          />
          <template v-else-if="isSharedPhone">
            <p>{{ t.proofNeeded }}</p>
            <button type="button" class="button" @click="renewing = true">{{ t.signInAgain }}</button>
          </template>
          <button v-else type="button" class="button plain" @click="leave">
            {{ isWatchedPerson ? t.withdrawWatch : t.leave }}
          </button>
        </div>
      </details>
    </div>
  </li>
</template>

<style scoped>
.card {
  gap: var(--gap-3);
  padding-bottom: var(--gap-2);
}
.address {
  font-size: var(--size-l);
  font-weight: 650;
}
.dangers {
  margin-top: var(--gap-2);
}
.missed {
  border: 2px solid var(--seal);
}
.missed .when {
  color: var(--seal);
  font-weight: 600;
}
</style>
