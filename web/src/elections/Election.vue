<script setup lang="ts">
import { computed, defineAsyncComponent, onScopeDispose } from 'vue'
import { useCustomQuery } from '../api/query'
import DepartedPersons from '../decisions/departures/DepartedPersons.vue'
import { t as boxWords } from '../decisions/boxes/words'
import '../decisions/decisions.css'
import { awaitingAnswer } from '../decisions/objections/targets'
import StageTimeline from '../decisions/StageTimeline.vue'
import { nameOfCode, readNames } from '../district/names'
import { account, hasRole } from '../session/session'
import Listing from '../ui/Listing.vue'
import CallOffForm from './CallOffForm.vue'
import Checklist from './checklist/Checklist.vue'
import Committee from './committee/Committee.vue'
import { hasEnded, loadElection } from './election'
import NextStep from './NextStep.vue'
import { electionStages, findProgress, remedyForNoWoman } from './progress'
import HousemateNotes from './register/HousemateNotes.vue'
import VacatedSeats from './register/VacatedSeats.vue'
import RoundDetails from './round/RoundDetails.vue'
import { electionTitle, t } from './words'

/** The election of a residents' committee: where it stands, its next step, its rounds and its election committee. */
const props = defineProps<{ electionId: string }>()

const OfficePanel = defineAsyncComponent(() => import('./office/OfficePanel.vue'))

const recordQuery = useCustomQuery(() => `election ${props.electionId}`, {
  ask: () => loadElection(props.electionId),
})
const { data: record, refresh } = recordQuery
const election = computed(() => record.value!.election)
const progress = computed(() => (record.value ? findProgress(record.value) : undefined))
const newestFirst = computed(() => [...record.value!.rounds].reverse())
const form = computed(() => newestFirst.value.find(({ vote }) => vote.state !== 'voided')?.vote.roll_kind)
const isHandoverDue = computed(() => {
  const { winners, seats, is_by_election } = election.value
  return !!progress.value && seats.length > 0 && winners.some(({ post }) => post === 'director' || !is_by_election)
})
const hasRunningRound = computed(() => !!progress.value?.round)
/** A session that a clerk could be behind, such as a window code's, never presides. */
const isMemberLockedOut = computed(
  () => !election.value.presides && election.value.seats.some(each => each.person_id === account.value?.account_id),
)
const toAnswer = computed(() => {
  const answerer = election.value.presides ? 'electionCommittee' : hasRole('dispatcher') && 'district'
  return answerer ? record.value!.rounds.flatMap(({ vote }) => awaitingAnswer(vote, answerer)).length : 0
})
const goToAnswer = () => document.querySelector<HTMLElement>('[data-unanswered] button')?.focus()
void readNames()

/** Polled while the server or the clock moves the election on. Residents who only follow it are told of changes. */
const POLL_MS = 3000
const pollTimer = setInterval(() => {
  const step = progress.value?.step ?? ''
  const isWaiting = step === 'await_roll' || (['await_voting', 'voting'].includes(step) && election.value.presides)
  if (isWaiting && !document.hidden) void refresh()
}, POLL_MS)
onScopeDispose(() => clearInterval(pollTimer))
</script>

<template>
  <Listing :query="recordQuery" :empty="false" empty-text="">
    <article v-if="record" class="decision election">
      <header>
        <p class="soft">{{ nameOfCode(election.community) }} · {{ t.stages[election.stage] }}</p>
        <h1>{{ electionTitle(election) }}</h1>
        <p v-if="election.presides && progress" class="soft">{{ election.is_chair ? t.youChair : t.youPreside }}</p>
      </header>
      <div class="now">
        <p v-if="election.called_off_for" class="fault">{{ t.calledOff(election.called_off_for) }}</p>
        <template v-if="progress">
          <p v-if="isMemberLockedOut" class="caution" role="note">{{ t.signInAsMember }}</p>
          <p v-for="warning in election.warnings" :key="warning" class="caution" role="note">
            {{ t.warnings[warning] }}
            {{ warning === 'no_woman' ? t.noWomanAdvice[remedyForNoWoman(progress)] : '' }}
          </p>
          <DepartedPersons :persons="election.departed" />
          <HousemateNotes :election="election" />
          <button v-if="toAnswer" type="button" class="button caution" @click="goToAnswer">
            {{ t.toAnswer(toAnswer) }}
          </button>
          <NextStep :election="election" :progress="progress" @changed="refresh" />
        </template>
        <section v-if="election.winners.length" class="stack part" :aria-label="t.winners">
          <h2>{{ t.winners }}</h2>
          <p v-if="election.stage === 'voting'" class="soft">{{ t.notFinal }}</p>
          <ul class="ruled-list">
            <li v-for="({ post, name }, index) in election.winners" :key="index">
              <p class="wrap">
                <strong>{{ name }}</strong>
                <span class="at-end">{{ boxWords.posts[post] }}</span>
              </p>
            </li>
          </ul>
        </section>
        <VacatedSeats v-if="election.vacated" class="part" :seats="election.vacated" />
        <OfficePanel
          v-if="election.stage === 'in_office' && election.seats.length"
          :election-id="electionId"
          :community="election.community"
          is-in-office
        />
        <p v-else-if="isHandoverDue">
          {{ t.handoverDue }}
          <a :href="`/office/${electionId}`">{{ t.openHandover }}</a>
        </p>
        <Checklist v-if="progress && election.seats.length" :election="election" :form="form" />
        <RoundDetails
          v-for="round in newestFirst"
          :key="round.vote.vote_id"
          class="part"
          :election="election"
          :round="round"
          :step="progress?.round === round ? progress.step : undefined"
          @changed="refresh"
        />
        <Committee class="part" :election="election" @changed="refresh" />
        <details v-if="hasRole('dispatcher') && !hasEnded(election)" class="fold">
          <summary>{{ t.callOff }}</summary>
          <p v-if="hasRunningRound">{{ t.voidFirst }}</p>
          <CallOffForm v-else :election-id="electionId" @done="refresh" />
        </details>
      </div>
      <StageTimeline class="path" :stages="electionStages(record)" :is-over="!progress" />
    </article>
  </Listing>
</template>

<style scoped>
.election {
  display: grid;
  align-content: start;
  gap: var(--gap-6);
  max-width: 68rem;
  padding-bottom: var(--gap-8);
  grid-template-columns: minmax(0, 1fr);
}
h1 {
  margin: var(--gap-1) 0;
  overflow-wrap: anywhere;
}
.part {
  border: 1px solid var(--card-edge);
  padding: var(--gap-4);
  border-radius: var(--rounder);
  background: var(--paper);
}
.election :deep(.next) {
  padding: var(--gap-4);
  border: 2px solid var(--river);
  background: var(--paper);
}
.election :deep(h2) {
  margin: 0;
  font-size: var(--size-l);
}
.election :deep(.next > h2) {
  font-size: var(--size-xl);
}
@media (min-width: 75rem) {
  .election {
    grid-template-columns: minmax(0, 1fr) var(--rail);
  }
  .election > header {
    grid-column: 1 / -1;
  }
}
</style>
