<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { readList } from '../api/answers'
import { url } from '../api/routes'
import { isLiveDanger, isPossibleDanger, lacksPlace, needsAdvice } from '../danger/state'
import { connection, entries } from '../outbox/outbox'
import { account, hasRole } from '../session/session'
import Emergency from '../ui/Emergency.vue'
import Listing from '../ui/Listing.vue'
import { words } from '../words/words'
import CaseRows from './CaseRows.vue'
import Frame from './Frame.vue'
import Kept from './Kept.vue'

const AskPlace = defineAsyncComponent(() => import('../case/steps/AskPlace.vue'))
const DangerQuestion = defineAsyncComponent(() => import('../case/danger/DangerQuestion.vue'))
const GuestStanding = defineAsyncComponent(() => import('../signin/guest/Standing.vue'))
const Offices = defineAsyncComponent(() => import('../district/offices/Offices.vue'))
const Unconfirmed = defineAsyncComponent(() => import('../signin/window/Unconfirmed.vue'))
const Warning = defineAsyncComponent(() => import('../danger/Warning.vue'))
const WindowLimits = defineAsyncComponent(() => import('../signin/window/WindowLimits.vue'))

const cases = readList(url('/cases', { mine: true }))
const latest = computed(() => cases.answer.value?.items[0])
const LISTED_WITHIN_MS = 60_000
/** What the list of the system does not have yet, or never will: an anonymous report is nobody's. */
const kept = computed(() => {
  const isEmpty = !latest.value
  return entries.value.filter(
    ({ state, caseId, kind, body, keptAt, isRepeat }) =>
      state !== 'arrived' ||
      !!body.anonymous ||
      (kind === 'report' && !!caseId && (isEmpty || isRepeat) && cases.at.value < keptAt + LISTED_WITHIN_MS),
  )
})
/** Nobody can follow an anonymous report, so its danger counts for a day. */
const DAY_MS = 86_400_000
const hasDanger = computed(
  () =>
    (latest.value?.mine && isLiveDanger(latest.value)) ||
    kept.value.some(({ isDanger, keptAt }) => isDanger && Date.now() - keptAt < DAY_MS),
)
/** Its warning has other words, so that nobody takes it for the answer to a harmless report that was just sent. */
const hasEarlierDanger = computed(() => cases.answer.value?.items.some(needsAdvice))
/** Without a network nobody reads a report, so nobody recognises a danger in it. */
const isUnsent = computed(() =>
  kept.value.some(
    ({ kind, state, body }) =>
      kind === 'report' &&
      state !== 'arrived' &&
      (body.danger || state === 'refused' || (state === 'waiting' && connection.value === 'unreachable')),
  ),
)
const overLimit = computed(() => kept.value.find(({ problem }) => problem?.code === 'guest_limit'))
const isTicked = computed(() => kept.value.some(({ state, body }) => state !== 'arrived' && body.danger))
const unsentWords = computed(() =>
  kept.value
    .flatMap(({ kind, state, body }) => (kind === 'report' && state !== 'arrived' && body.text) || [])
    .join('。'),
)
</script>

<template>
  <Frame>
    <h1>{{ words.records }}</h1>
    <DangerQuestion v-if="latest?.mine && isPossibleDanger(latest) && !isUnsent" :key="`question ${latest.case_id}`" :of="latest.case_id" :denied="!!latest.danger_denied" />
    <Emergency v-else-if="hasDanger || isUnsent" :calm="!hasDanger && !hasEarlierDanger && !isTicked" :reason="isUnsent ? words.dangerUnsent : words.dangerHeard" />
    <Emergency v-else-if="hasEarlierDanger" :reason="words.dangerOpen" />
    <Warning v-else-if="unsentWords" :text="unsentWords" />
    <AskPlace v-if="latest?.mine && isLiveDanger(latest) && !latest.danger_denied" v-show="!isUnsent" :key="latest.case_id" :of="latest.case_id" :is-missing="lacksPlace(latest)" />
    <Kept :entries="kept" />
    <Offices v-if="overLimit" :place="String(overLimit.body.grid ?? '')" />
    <Listing :reading="cases" :empty="!cases.answer.value?.items.length && !kept.length" :nothing="words.nothingYet">
      <CaseRows :page="cases.answer.value" own />
    </Listing>
    <GuestStanding v-if="account?.guest" :has-reported="!!latest" />
    <Unconfirmed v-if="account?.phone_unconfirmed_since" />
    <WindowLimits v-if="account?.by_window_code" />
    <a v-else-if="hasRole('resident') && !account?.guest" class="button plain" href="/earlier">{{ words.earlierReports }}</a>
  </Frame>
</template>
