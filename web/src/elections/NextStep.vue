<script setup lang="ts">
import { computed } from 'vue'
import type { ElectionDesk } from '../api/types'
import NoticeForm from '../decisions/notice/NoticeForm.vue'
import VotingTimes from '../decisions/notice/VotingTimes.vue'
import UnmetRequirements from '../decisions/UnmetRequirements.vue'
import { t as decisionWords } from '../decisions/words'
import { hasRole } from '../session/session'
import { now } from '../time/clock'
import { formatDateTime, formatFullDate } from '../time/format'
import { canTake, findAction } from './election'
import MandateDeadline from './mandates/MandateDeadline.vue'
import { t as mandateWords } from './mandates/words'
import NextRoundForm from './NextRoundForm.vue'
import type { Progress } from './progress'
import { listDoubtful } from './register/doubts'
import CandidatesForm from './round/CandidatesForm.vue'
import PostsForm from './round/PostsForm.vue'
import RoundStepForm from './round/RoundStepForm.vue'
import { t as roundWords } from './round/words'
import TakeOfficeForm from './TakeOfficeForm.vue'
import { t } from './words'

/** The one next step of an election: its form for those who take it, or the day from which it is possible. */
const props = defineProps<{ election: ElectionDesk; progress: Progress }>()
const emit = defineEmits<{ changed: [] }>()

const ROUND_STEPS = ['request_roll', 'freeze_roll', 'certify']
const step = computed(() => props.progress.step)
const round = computed(() => props.progress.round)
const action = computed(() => findAction(round.value, step.value))
const possibleFrom = computed(() => {
  const from = (step.value !== 'give_notice' && action.value?.not_before) || props.progress.from
  return from && new Date(from).getTime() > now() ? from : undefined
})
const isRoundDue = computed(() => ['run_off', 'repetition'].includes(step.value))
const mayTakeOffice = computed(
  () =>
    props.election.stage === 'decided' &&
    props.election.winners.length > 0 &&
    (props.election.presides || hasRole('dispatcher')),
)
const doubtful = computed(() => listDoubtful(props.election))
const goToBoxes = () => document.querySelector('[data-to-recount]')?.scrollIntoView()
</script>

<template>
  <section class="next" :aria-label="decisionWords.next">
    <p class="soft">{{ decisionWords.next }}</p>
    <template v-if="round && step === 'certify'">
      <h2>{{ t.certifyRound(roundWords.roundName(round.vote)) }}</h2>
      <p class="soft">{{ roundWords.dayIs(formatFullDate(round.vote.closes_at!)) }}</p>
    </template>
    <h2 v-else>{{ t.steps[step] }}</h2>
    <p v-if="possibleFrom" class="day">{{ decisionWords.from(formatDateTime(possibleFrom)) }}</p>
    <VotingTimes v-if="round && ['await_voting', 'voting'].includes(step)" class="times" :vote="round.vote" />
    <p>{{ election.presides ? t.howTo[step] : t.meanwhile[step] }}</p>
    <MandateDeadline v-if="round && step === 'await_voting'" :vote="round.vote" />
    <p v-if="progress.needsNewMandates">{{ mandateWords.notCarriedOver }}</p>
    <UnmetRequirements v-if="action?.lacks?.length" :lacks="action.lacks" />
    <template v-if="election.presides">
      <p v-if="progress.isContested" class="caution" role="note">{{ t.contested }}</p>
      <PostsForm v-if="step === 'call'" :election="election" @done="emit('changed')" />
      <button v-else-if="step === 'recount'" type="button" class="button main" @click="goToBoxes">
        {{ t.chooseBox }}
      </button>
      <NextRoundForm v-else-if="isRoundDue" :election="election" @done="emit('changed')" />
      <CandidatesForm
        v-else-if="step === 'nominate'"
        :election="election"
        :vote="round!.vote"
        @done="emit('changed')"
      />
      <NoticeForm
        v-else-if="step === 'give_notice' && action && !action.lacks?.length"
        :vote="round!.vote"
        :earliest="action.not_before"
        @done="emit('changed')"
      />
      <RoundStepForm
        v-else-if="ROUND_STEPS.includes(step) && canTake(round, step)"
        :round="round!"
        :step="step"
        @done="emit('changed')"
      />
    </template>
    <details v-if="mayTakeOffice && isRoundDue" class="fold">
      <summary>{{ t.leaveEmpty }}</summary>
      <TakeOfficeForm
        :election-id="election.election_id"
        :doubtful="doubtful"
        leaves-seats-empty
        @done="emit('changed')"
      />
    </details>
    <TakeOfficeForm
      v-else-if="mayTakeOffice"
      :election-id="election.election_id"
      :doubtful="doubtful"
      @done="emit('changed')"
    />
  </section>
</template>

<style scoped>
.times {
  font-weight: 600;
}
</style>
