<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { useListQuery } from '../api/listQuery'
import { url } from '../api/routes'
import { isLiveDanger, isPossibleDanger, lacksPlace, needsAdvice } from '../danger/state'
import { useAdvice } from '../danger/useAdvice'
import { connection, entries } from '../outbox/outbox'
import { account, hasRole } from '../session/session'
import { DAY_MS } from '../time/clock'
import Emergency from '../ui/Emergency.vue'
import PageSection from '../ui/layout/PageSection.vue'
import Listing from '../ui/Listing.vue'
import { words } from '../words/words'
import CaseRows from './CaseRows.vue'
import Frame from './Frame.vue'
import OutboxEntries from './OutboxEntries.vue'
import { redactPrivateMatters } from './offlineCopy'
import { t } from './records/words'

// The user's own cases and unsent entries, with advice if one of them is a danger.

const AskPlace = defineAsyncComponent(() => import('../case/steps/AskPlace.vue'))
const DangerQuestion = defineAsyncComponent(() => import('../case/danger/DangerQuestion.vue'))
const GuestInfo = defineAsyncComponent(() => import('../signin/guest/GuestInfo.vue'))
const Offices = defineAsyncComponent(() => import('../district/offices/Offices.vue'))
const PrivateMatters = defineAsyncComponent(() => import('../signin/window/PrivateMatters.vue'))
const UnconfirmedPhone = defineAsyncComponent(() => import('../signin/window/UnconfirmedPhone.vue'))
const WorkerRecords = defineAsyncComponent(() => import('./records/WorkerRecords.vue'))
const WindowLimits = defineAsyncComponent(() => import('../signin/window/WindowLimits.vue'))

const casesQuery = useListQuery(
  url('/cases', { mine: true }),
  undefined,
  hasRole('grid_worker') ? { stored: redactPrivateMatters } : {},
)
const latestCase = computed(() => casesQuery.data.value?.items[0])
const ENDED_STATES = ['closed', 'archived', 'refused', 'cancelled']
const groups = computed(() => {
  const page = casesQuery.data.value
  if (!page) return []
  return [false, true].flatMap(hasEnded => {
    const items = page.items.filter(each => (ENDED_STATES.includes(each.state) || !!each.confirmed_fixed) === hasEnded)
    return items.length ? [{ heading: hasEnded ? t.ended : t.open, page: { ...page, items } }] : []
  })
})
/** How long a new report may take to appear in the server's list. */
const LISTED_WITHIN_MS = 60_000
/** Outbox entries that the server's list does not show yet. It never shows anonymous reports. */
const localEntries = computed(() => {
  const isEmpty = !latestCase.value
  return entries.value.filter(({ state, caseId, kind, body, keptAt, isRepeat }) => {
    if (state !== 'arrived' || body.anonymous) return true
    const mayBeUnlisted = kind === 'report' && !!caseId && (isEmpty || isRepeat)
    return mayBeUnlisted && casesQuery.at.value < keptAt + LISTED_WITHIN_MS
  })
})
/** Outbox entries have no case state, so a danger among them counts for a day. */
const hasRecentLocalDanger = computed(() =>
  localEntries.value.some(({ isDanger, keptAt }) => isDanger && Date.now() - keptAt < DAY_MS),
)
const isLatestCaseDanger = computed(() => latestCase.value?.mine && isLiveDanger(latestCase.value))
const hasDanger = computed(() => isLatestCaseDanger.value || hasRecentLocalDanger.value)
/** Whether any listed case needs safety advice. It is worded so as not to seem a response to the latest report. */
const hasEarlierDanger = computed(() => casesQuery.data.value?.items.some(needsAdvice))
const unsentReports = computed(() =>
  localEntries.value.filter(({ kind, state }) => ['report', 'answer'].includes(kind) && state !== 'arrived'),
)
/** Warn if an unsent report is a danger or is stuck: the server cannot detect a danger that has not reached it. */
const needsUnsentWarning = computed(() =>
  unsentReports.value.some(
    ({ state, body }) => body.danger || state === 'refused' || connection.value === 'unreachable',
  ),
)
const entryOverGuestLimit = computed(() => localEntries.value.find(({ problem }) => problem?.code === 'guest_limit'))
const hasUnsentDanger = computed(() => localEntries.value.some(({ state, body }) => state !== 'arrived' && body.danger))
const advice = useAdvice(
  () => (needsUnsentWarning.value ? undefined : casesQuery.data.value?.items.find(needsAdvice)?.case_id),
  () => (needsUnsentWarning.value ? undefined : localEntries.value.find(({ isDanger }) => isDanger)?.dangerKinds),
)
</script>

<template>
  <Frame :title="words.records">
    <div class="stack records">
      <DangerQuestion
        v-if="latestCase?.mine && isPossibleDanger(latestCase) && !needsUnsentWarning"
        :key="`question ${latestCase.case_id}`"
        :of="latestCase.case_id"
        :denied="!!latestCase.danger_denied"
        :advice="advice"
      />
      <Emergency
        v-else-if="hasDanger || needsUnsentWarning"
        :advice="advice"
        :calm="!hasDanger && !hasEarlierDanger && !hasUnsentDanger"
        :reason="needsUnsentWarning ? words.dangerUnsent : words.dangerHeard"
      />
      <Emergency v-else-if="hasEarlierDanger" :advice="advice" :reason="words.dangerOpen" />
      <AskPlace
        v-if="latestCase?.mine && isLiveDanger(latestCase) && !latestCase.danger_denied"
        v-show="!needsUnsentWarning"
        :key="latestCase.case_id"
        :of="latestCase.case_id"
        :is-missing="lacksPlace(latestCase)"
      />
      <OutboxEntries :entries="localEntries" />
      <Offices v-if="entryOverGuestLimit" :place="String(entryOverGuestLimit.body.grid ?? '')" />
      <WorkerRecords v-if="hasRole('grid_worker')" />
      <Listing
        :query="casesQuery"
        :empty="!casesQuery.data.value?.items.length && !localEntries.length"
        :empty-text="words.nothingYet"
      >
        <PageSection v-for="{ heading, page } in groups" :key="heading" :heading="heading">
          <CaseRows :page="page" />
        </PageSection>
      </Listing>
      <GuestInfo v-if="account?.guest" :has-reported="!!latestCase" />
      <PrivateMatters v-if="account?.shares_number" />
      <UnconfirmedPhone v-if="account?.phone_unconfirmed_since" />
      <WindowLimits v-if="account?.by_window_code" />
      <a v-else-if="hasRole('resident') && !account?.guest" class="button plain" href="/earlier">
        {{ words.earlierReports }}
      </a>
    </div>
  </Frame>
</template>

<style scoped>
.records {
  gap: var(--gap-4);
}
.records :deep(section > ul) {
  margin-top: 0;
}
</style>
