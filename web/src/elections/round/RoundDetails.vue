<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import type { ElectionDesk } from '../../api/types'
import NoticeForm from '../../decisions/notice/NoticeForm.vue'
import VoteThresholds from '../../decisions/result/VoteThresholds.vue'
import { t as decisionWords, voteStateLabel } from '../../decisions/words'
import { account, hasRole } from '../../session/session'
import { formatFullDate } from '../../time/format'
import Fold from '../../ui/Fold.vue'
import { canTake, findAction, isFirstRound, type Round } from '../election'
import { acceptsMandates } from '../mandates/mandates'
import { t as mandateWords } from '../mandates/words'
import type { Step } from '../progress'
import Candidates from './Candidates.vue'
import CandidatesForm from './CandidatesForm.vue'
import NoticePrint from './NoticePrint.vue'
import PostsForm from './PostsForm.vue'
import RoundObjections from './RoundObjections.vue'
import RoundRoll from './RoundRoll.vue'
import RoundStepForm from './RoundStepForm.vue'
import { t } from './words'

/** One round of an election, with the steps besides the election's next `step`, which is given if it is this round's. */
const props = defineProps<{ election: ElectionDesk; round: Round; step: Step | undefined }>()
const emit = defineEmits<{ changed: [] }>()

const BoxesPanel = defineAsyncComponent(() => import('../../decisions/boxes/BoxesPanel.vue'))
const PostResults = defineAsyncComponent(() => import('../../decisions/boxes/PostResults.vue'))
const ResultReport = defineAsyncComponent(() => import('../../decisions/boxes/prints/ResultReport.vue'))
const Mandates = defineAsyncComponent(() => import('../mandates/Mandates.vue'))

const vote = computed(() => props.round.vote)
const isVoid = computed(() => vote.value.state === 'voided')
const isOwnCommunity = computed(() => account.value?.community === props.election.community)
const isClerk = computed(() => hasRole('clerk') && isOwnCommunity.value)
/** Only those who count and the district may read the tally sheets. */
const readsSheets = computed(
  () => props.election.presides || isClerk.value || hasRole('dispatcher') || hasRole('inspector'),
)
/** Those who run the election or oversee it. */
const isOfficial = computed(() => readsSheets.value || (hasRole('committee') && isOwnCommunity.value))
/** The report holds published figures only, so the residents' committee and those who have presided print it too. */
const printsReportOnly = computed(() => !readsSheets.value && props.election.seats.length > 0)
const isCorrectable = computed(
  () =>
    props.election.presides && isFirstRound(vote.value) && ['roll_published', 'roll_frozen'].includes(vote.value.state),
)
const handlesMandates = computed(
  () =>
    (props.election.presides || isClerk.value) &&
    vote.value.candidates.length > 0 &&
    vote.value.roll_kind !== 'representatives' &&
    (acceptsMandates(vote.value) || vote.value.state === 'open'),
)
const isWithdrawalDue = computed(
  () =>
    canTake(props.round, 'withdraw_candidate') &&
    !!props.election.departed?.some(each => each.named_as === 'candidate'),
)
const noticeCorrection = computed(() => findAction(props.round, 'correct_notice'))
const changed = () => emit('changed')
</script>

<template>
  <section class="stack" :aria-label="vote.title">
    <header>
      <h2>{{ t.roundName(vote) }} · {{ voteStateLabel(vote) }}</h2>
      <p v-if="vote.roll" class="soft">
        {{ t.forms[vote.roll_kind as keyof typeof t.forms] }}
        <template v-if="vote.closes_at || isFirstRound(vote)">
          · {{ t.dayIs(formatFullDate(vote.closes_at ?? vote.roll.as_of)) }}
        </template>
      </p>
    </header>
    <p v-if="isVoid" class="fault">{{ vote.void_reason }}</p>
    <PostResults v-else-if="vote.outcome" :vote="vote" />
    <VoteThresholds v-else class="soft" :vote="vote" />
    <RoundStepForm
      v-if="step !== 'certify' && canTake(round, 'certify')"
      :round="round"
      step="certify"
      @done="changed"
    />
    <BoxesPanel
      v-if="readsSheets && vote.candidates.length && !isVoid"
      :vote="vote"
      :data-to-recount="step === 'recount' || undefined"
      @changed="changed"
    />
    <div v-if="!isVoid" class="wrap links">
      <NoticePrint v-if="isOfficial && vote.opens_at && !vote.outcome" :round="round" />
      <ResultReport v-if="printsReportOnly && vote.outcome" :vote="vote" />
      <a v-if="hasRole('resident')" class="button" :href="`/votes/${vote.vote_id}`">{{ t.ownBallot }}</a>
      <a :href="`/public/votes/${vote.vote_id}`" target="_blank">{{ t.publicPage }}</a>
    </div>
    <RoundObjections :election="election" :round="round" :is-clerk="isClerk" @changed="changed" />
    <div v-if="!isVoid">
      <Fold
        v-if="vote.candidates.length"
        :key="`candidates ${isWithdrawalDue}`"
        :label="t.candidates"
        :open="isWithdrawalDue || (!isOfficial && !vote.outcome)"
      >
        <Candidates :vote="vote" :actions="round.workflow?.actions" @changed="changed" />
      </Fold>
      <Fold v-if="handlesMandates" :label="mandateWords.mandates">
        <Mandates :vote="vote" @changed="changed" />
      </Fold>
      <Fold
        v-if="isOfficial && vote.roll?.count"
        :key="`roll ${vote.roll.frozen_at}`"
        :label="t.roll(vote.roll.count)"
        :open="!vote.roll.frozen_at"
      >
        <RoundRoll :election="election" :round="round" :step="step" :is-clerk="isClerk" @changed="changed" />
      </Fold>
      <Fold
        v-if="isCorrectable && vote.candidates.length && canTake(round, 'name_candidates')"
        :key="vote.version"
        :label="t.correctCandidates"
      >
        <CandidatesForm :election="election" :vote="vote" @done="changed" />
      </Fold>
      <Fold v-if="isCorrectable" :key="`posts ${vote.version}`" :label="t.correctPosts">
        <PostsForm :election="election" :vote="vote" @done="changed" />
      </Fold>
      <Fold v-if="noticeCorrection" :key="`notice ${vote.corrections?.length}`" :label="decisionWords.correctTimes">
        <NoticeForm :vote="vote" :earliest="noticeCorrection.not_before" @done="changed" />
      </Fold>
      <Fold v-if="canTake(round, 'void')" :label="t.voidRound">
        <p>{{ t.voidHow }}</p>
        <RoundStepForm :round="round" step="void" @done="changed" />
      </Fold>
    </div>
  </section>
</template>

<style scoped>
.links {
  column-gap: var(--gap-4);
}
</style>
