<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { url, type Target } from '../api/routes'
import type { WatchView } from '../api/types'
import { entries, enqueue, type Submission } from '../outbox/outbox'
import { account, hasRole, renewing } from '../session/session'
import { localDay } from '../time/calendar'
import { formatFullDate, formatDateTime, formatRelative } from '../time/format'
import { localized } from '../words/words'
import End from './round/End.vue'
import WatchContacts from './WatchContacts.vue'
import { t } from './words'

/** One watch: a tap says that all is well, also without a network. */
const { shown } = defineProps<{ shown: WatchView; caseId?: string | null | undefined }>()
const emit = defineEmits<{ changed: [] }>()
const path = `/watches/${shown.commitment_id}`
const isCarer = hasRole('grid_worker') || hasRole('clerk')
const handlesCases = hasRole('dispatcher') || hasRole('committee') || hasRole('department')
const until = ref(localDay(7))
const isMissed = computed(() => shown.state !== 'open')
const isAway = computed(() => (shown.away_until ?? '') >= localDay())
const isOwn = shown.role === 'person'
const isLong = computed(() => until.value > (shown.short_absence_until ?? localDay()))
const isUnproven = computed(() => !!account.value?.shared_phone)
const status = computed(() => {
  if (isMissed.value) return t.missedSince(formatDateTime(shown.expected_at))
  if (isAway.value) return t.awayUntil(formatFullDate(shown.away_until!))
  return (isOwn ? t.ownExpected : t.expected)(formatDateTime(shown.expected_at))
})
const unsent = computed(() => entries.value.filter(each => each.path.startsWith(path) && each.state !== 'arrived'))
/** A sign that comes early may not move the due time, so the card has to say that it was received. */
const RECEIPT_MS = 12 * 3_600_000
const received = computed(() => {
  const arrived = entries.value.filter(each => each.path.startsWith(path) && each.state === 'arrived')
  const at = Math.max(0, ...arrived.map(({ keptAt }) => keptAt))
  return !isMissed.value && !unsent.value.length && Date.now() - at < RECEIPT_MS ? t.received(formatRelative(at)) : ''
})
const isWaiting = computed(() => unsent.value.some(({ state }) => state === 'waiting'))
watch(isWaiting, waits => waits || emit('changed'))

const tell = <T extends Target<'post'>>(
  step: T,
  body: Submission<NoInfer<T>>['body'],
  times: Record<string, number> = { done_at: Date.now() },
) => enqueue<T>({ kind: 'watch', path: step, title: localized(shown.address), body, times })
const leave = () =>
  confirm(isOwn ? t.reallyWithdraw : shown.role === 'neighbour' ? t.reallyLeave : t.reallyLeaveKin) &&
  tell(url('/watches/{commitment_id}/leave', shown), {}, {})
</script>

<template>
  <li class="card" :class="{ missed: isMissed }">
    <div>
      <p class="soft">{{ [t.watch, t.states[shown.state]].filter(Boolean).join(' · ') }}</p>
      <p class="address">{{ localized(shown.address) }}</p>
      <p class="when" role="status">{{ status }}</p>
      <p v-if="isAway && shown.away_reported_by" class="soft">{{ t.awayBy[shown.away_reported_by] }}</p>
      <p v-else class="soft">{{ t.lookFor(shown.about) }}</p>
      <p v-if="isCarer && shown.neighbours < 2">{{ t.short }} <a href="/watches/new">{{ t.agreeAgain }}</a></p>
      <p v-if="isMissed" class="soft">{{ t.rescue }}</p>
      <p v-if="received" role="status">{{ received }}</p>
      <p v-for="each in unsent" :key="each.key" :class="{ fault: each.problem }" role="status">{{ each.problem ? [each.problem.title, each.problem.detail].join(' ') : t.noted }}</p>
    </div>
    <WatchContacts v-if="isMissed && (isCarer || (handlesCases && caseId))" :of="shown" :case-id="caseId" />
    <div v-if="!isWaiting && (isCarer || hasRole('resident'))">
      <div class="choice">
        <button type="button" class="button" :class="{ main: isMissed || Date.parse(shown.expected_at) < Date.parse(`${localDay(1)}T00:00+08:00`) }" @click="tell(url('/watches/{commitment_id}/signs', shown), {})">{{ isAway ? t.back : t.well }}</button>
        <button v-if="!isAway" type="button" class="button" @click="tell(url('/watches/{commitment_id}/absence', shown), { until: localDay() })">{{ t.away }}</button>
      </div>
      <details class="fold">
        <summary>{{ t.more }}</summary>
        <div class="stack">
          <label class="field">{{ t.awayLonger }}<input v-model="until" class="input" type="date" :min="localDay()" :max="localDay(90)"></label>
          <p v-if="isLong && !isUnproven && !hasRole('grid_worker')" class="soft">{{ t.longAbsence }}</p>
          <button type="button" class="button" :disabled="!until || (isLong && isUnproven)" @click="tell(url('/watches/{commitment_id}/absence', shown), { until })">{{ t.save }}</button>
          <End v-if="isCarer" :id="shown.commitment_id" :title="localized(shown.address)" />
          <template v-else-if="isUnproven">
            <p>{{ t.proofNeeded }}</p>
            <button type="button" class="button" @click="renewing = true">{{ t.signInAgain }}</button>
          </template>
          <button v-else type="button" class="button plain" @click="leave">{{ isOwn ? t.withdrawWatch : t.leave }}</button>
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
.missed {
  border: 2px solid var(--seal);
}
.missed .when {
  color: var(--seal);
  font-weight: 600;
}
</style>
