<script setup lang="ts">
import { computed, defineAsyncComponent, onScopeDispose, ref, watch } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { DecisionAction } from '../../api/types'
import DepartedPersons from '../../decisions/departures/DepartedPersons.vue'
import VoteScope from '../../decisions/result/VoteScope.vue'
import VoteThresholds from '../../decisions/result/VoteThresholds.vue'
import { extractCount } from '../../decisions/result/wording'
import { hasOwnersProxies } from '../../decisions/vote/proxies'
import { navigate } from '../../router/router'
import { hasRole } from '../../session/session'
import Actions from '../../steps/Actions.vue'
import { findFormSchema, type StepSubject } from '../../steps/schema'
import { formatFullDate, formatDateTime } from '../../time/format'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import '../../decisions/decisions.css'
import Tag from '../../ui/Tag.vue'
import { voteStepDefaults, correctionDefaults } from './defaults'
import NextStep from './NextStep.vue'
import ObjectionForm from '../../decisions/objections/ObjectionForm.vue'
import Objections from '../../decisions/objections/Objections.vue'
import PaperBallotCounts from './PaperBallotCounts.vue'
import { t as recallWords } from './recall/words'
import Result from './Result.vue'
import Roll from '../../decisions/roll/Roll.vue'
import RowLink from './RowLink.vue'
import { voteStages } from '../../decisions/stages'
import StageTimeline from '../../decisions/StageTimeline.vue'
import { isElection, voteKindLabel, voteStateLabel, t } from '../../decisions/words'

/** A vote's page: its progress, next step, roll, objections and result. */
const props = defineProps<{ voteId: string }>()
const emit = defineEmits<{ changed: [] }>()

const Prints = defineAsyncComponent(() => import('./vote/Prints.vue'))
// Loaded lazily: few votes need it, and it imports the phone's word list.
const DoubtedSubjects = defineAsyncComponent(() => import('../../decisions/vote/DoubtedSubjects.vue'))
const RepeatVote = defineAsyncComponent(() => import('./vote/RepeatVote.vue'))
const BoxesPanel = defineAsyncComponent(() => import('../../decisions/boxes/BoxesPanel.vue'))
const NoticeForm = defineAsyncComponent(() => import('../../decisions/notice/NoticeForm.vue'))
const Election = defineAsyncComponent(() => import('./election/Election.vue'))
const Mandates = defineAsyncComponent(() => import('../../elections/mandates/Mandates.vue'))

const voteQuery = useQuery(() => url('/votes/{vote_id}', { vote_id: props.voteId }))
const workflowQuery = useQuery(() => url('/votes/{vote_id}/actions', { vote_id: props.voteId }))
const vote = voteQuery.data
const workflow = workflowQuery.data
const STEPS_WITH_OWN_SECTION = ['name_candidates', 'announce_result']
watch(
  () => vote.value?.election_id,
  electionId => electionId && navigate(`/elections/${electionId}`, 'replaceState'),
)
const selectedStep = ref('')
const hasEndedEarly = computed(() => ['voided', 'failed_quorum'].includes(vote.value!.state))

const ballotCount = computed(() => extractCount(vote.value) ?? extractCount(workflow.value?.preliminary))
const nextAction = computed(() => workflow.value?.actions.find(({ step }) => step === workflow.value!.next))
function isAvailable({ step, lacks, not_before }: DecisionAction): boolean {
  const isTooEarly = !!not_before && step !== 'correct_notice'
  if (lacks?.length || isTooEarly) return false
  // The edit form only handles plain questions; it would drop the extra fields of an election or a repeat.
  if (step === 'edit') return vote.value!.subject === 'question' && !vote.value!.repeats
  return true
}
const availableActions = computed(() => workflow.value?.actions.filter(isAvailable))
const concerns = computed(() => {
  const { concerned, place, topic_id } = vote.value!
  return { grids: concerned?.length ? concerned.map(({ grid }) => grid) : [place], topic_id }
})
const nextStepView = computed<StepSubject>(() => ({
  vote_id: props.voteId,
  version: workflow.value?.version,
  rules: nextAction.value?.rules,
  concerns: concerns.value,
  given: nextAction.value && voteStepDefaults(nextAction.value, vote.value),
}))
/** An edit replaces the whole draft, so fields that its form lacks must be sent again. */
const preservedFields = computed(() => ({ places: vote.value!.places ?? [], automatic: !!vote.value!.automatic }))
const otherStepsView = computed<StepSubject>(() => ({
  ...nextStepView.value,
  given: correctionDefaults(selectedStep.value, vote.value!),
  ...(selectedStep.value === 'edit' && { fixed: preservedFields.value }),
  actions: availableActions.value,
}))
const findAction = (step: string) => availableActions.value?.find(action => action.step === step)
/** If a draft's subject is unclear, the committee must first edit it to name one. */
const isSubjectUnclear = computed(() => !!vote.value?.doubted_subjects?.length && !vote.value.topic_subject)
const clarifyAction = computed(() => (isSubjectUnclear.value ? findAction('edit') : undefined))
/** Return whether the vote is in `state` and an upheld objection blocks its next step. */
const isBlockedByObjectionIn = (state: string) =>
  vote.value?.state === state && nextAction.value?.lacks?.some(({ code }) => code === 'objection_upheld')
const newRollAction = computed(() =>
  isBlockedByObjectionIn('roll_published') ? findAction('request_roll') : undefined,
)
const recountAction = computed(() => (isBlockedByObjectionIn('published') ? findAction('recount') : undefined))
/** The notice of a vote with ballot boxes has other times, and a form of its own. */
const hasBoxes = ref(false)
const boxNoticeCorrection = computed(() => (vote.value?.polls_open_at ? findAction('correct_notice') : undefined))
const stepsShownElsewhere = computed(() => [
  ...[nextAction, clarifyAction, recountAction, boxNoticeCorrection].map(each => each.value?.step ?? ''),
  'object',
  'answer_objection',
])
const hasOtherSteps = computed(() =>
  availableActions.value?.some(({ step }) => findFormSchema(step) && !stepsShownElsewhere.value.includes(step)),
)
const mayHaveBoxes = computed(() => {
  const { mode, polls_open_at, state } = vote.value!
  return mode === 'secret' && (!!polls_open_at || state === 'roll_frozen')
})
const isRollOpen = ref(false)
const scheduleText = computed(() => {
  const { state, opens_at, closes_at } = vote.value!
  if (state === 'noticed' && opens_at) return t.votingFrom(formatDateTime(opens_at))
  return ['open', 'extended'].includes(state) && closes_at ? t.until(formatDateTime(closes_at)) : ''
})

/** Polled, because deadlines, the server, voters and colleagues also change a vote. */
const POLL_MS = 2500
const pollTimer = setInterval(() => {
  const isWaiting = vote.value && (nextAction.value ? !!nextAction.value.lacks?.length : vote.value.state in t.waiting)
  const isCounting = vote.value?.automatic && ['closed', 'counting', 'preliminary'].includes(vote.value.state)
  // The vote may have changed between the two requests.
  const isStale = vote.value?.state === 'roll_requested' || vote.value?.version !== workflow.value?.version
  const mayHaveChanged = isWaiting || isCounting || (isStale && workflow.value)
  if (mayHaveChanged && !document.hidden) void refresh()
}, POLL_MS)
onScopeDispose(() => clearInterval(pollTimer))

async function refresh() {
  await Promise.all([voteQuery.refresh(), workflowQuery.refresh()])
  emit('changed')
}
</script>

<template>
  <Listing v-if="!vote || vote.election_id" :query="voteQuery" :empty="false" empty-text="" />
  <PageLayout v-else :heading="vote.title" class="decision">
    <template #above>
      <Tag>{{ voteStateLabel(vote) }}</Tag>
      <span class="soft">{{ voteKindLabel(vote) }}</span>
    </template>
    <div>
      <p v-if="vote.text !== vote.title">{{ vote.text }}</p>
      <VoteScope :vote="vote" />
      <VoteThresholds :vote="vote" />
      <p v-if="vote.subject !== 'question' && vote.roll && !vote.opens_at">
        {{ (vote.subject === 'recall' ? t.recallDay : t.electionDay)(formatFullDate(vote.roll.as_of)) }}
      </p>
      <p v-if="vote.district_leads_since">{{ recallWords.districtLeads(formatFullDate(vote.district_leads_since)) }}</p>
      <p v-if="isElection(vote) && !ballotCount">{{ t.seats(vote.seats) }}</p>
      <p v-if="vote.void_reason && !ballotCount" class="fault">{{ vote.void_reason }}</p>
      <DoubtedSubjects v-if="vote.doubted_subjects?.length" :codes="vote.doubted_subjects" />
    </div>
    <div class="now">
      <DepartedPersons :persons="workflow?.departed" />
      <template v-if="clarifyAction">
        <p>{{ t.nameSubject }}</p>
        <NextStep
          :action="clarifyAction"
          form="edit"
          :view="{ ...nextStepView, given: correctionDefaults('edit', vote), fixed: preservedFields }"
          @done="refresh"
        />
      </template>
      <template v-else-if="newRollAction">
        <p>
          {{ t.correctRegister }}
          <a href="/people">{{ t.openRegister }}</a>
        </p>
        <NextStep
          :action="newRollAction"
          form="request_roll"
          :view="{ ...nextStepView, given: voteStepDefaults(newRollAction, vote) }"
          @done="refresh"
        />
      </template>
      <NextStep v-else-if="recountAction" :action="recountAction" form="recount" :view="nextStepView" @done="refresh" />
      <NextStep
        v-else-if="nextAction && findFormSchema(nextAction.step)"
        :action="nextAction"
        :form="nextAction.step"
        :view="nextStepView"
        @done="refresh"
      >
        <NoticeForm
          v-if="hasBoxes && nextAction.step === 'give_notice'"
          :vote="vote"
          :earliest="nextAction.not_before"
          @done="refresh"
        />
      </NextStep>
      <section
        v-else-if="!STEPS_WITH_OWN_SECTION.includes(nextAction?.step ?? '') && !(hasEndedEarly && ballotCount)"
        class="next"
        :aria-label="t.next"
      >
        <h3>{{ t.waiting[vote.state] ?? voteStateLabel(vote) }}</h3>
        <p v-if="scheduleText" class="day">{{ scheduleText }}</p>
        <p v-if="vote.roll?.count && vote.opens_at" class="tally">
          <strong>{{ vote.participated }}</strong>
          / {{ vote.roll.count }} {{ t.participated }}
        </p>
      </section>
      <p v-if="nextAction?.lacks?.some(({ code }) => code === 'too_few_electors')">{{ t.tooFew }}</p>
      <BoxesPanel v-if="mayHaveBoxes" :vote="vote" @planned="hasBoxes = $event" @changed="refresh" />
      <Prints v-if="vote.roll?.count && !ballotCount && !hasEndedEarly" :vote="vote" />
      <p v-if="vote.opens_at && !vote.polls_open_at && !ballotCount && !hasEndedEarly" class="soft">
        {{ t.papersHow }}
      </p>
      <p v-if="vote.followed_by">
        <RowLink :to="vote.followed_by">{{ t.openNextRound }}</RowLink>
      </p>
      <RepeatVote
        v-if="vote.state === 'failed_quorum' && vote.subject === 'question' && hasRole('committee')"
        :vote="vote"
        @started="emit('changed')"
      />
      <PaperBallotCounts v-if="vote.participated && !vote.polls_open_at" :vote-id="voteId" />
      <Result v-if="ballotCount" :vote="vote" :count="ballotCount" />
      <Election v-if="vote.subject !== 'question'" :vote="vote" :actions="workflow?.actions ?? []" @changed="refresh" />
      <details v-if="hasOwnersProxies(vote) && vote.roll?.frozen_at">
        <summary>{{ t.mandates }}</summary>
        <Mandates :key="vote.roll.roll_id" :vote="vote" @changed="refresh" />
      </details>
      <Objections v-if="vote.objections.length" :vote="vote" :workflow="workflow" @answered="refresh" />
      <details v-if="findAction('object')">
        <summary>{{ t.takeInPerson }}</summary>
        <ObjectionForm :id="voteId" :to="vote.state === 'published' ? 'result' : 'roll'" @taken="refresh" />
      </details>
      <details v-if="vote.roll?.count" @toggle="isRollOpen = ($event.target as HTMLDetailsElement).open">
        <summary>{{ t.roll(vote.roll.count) }}</summary>
        <Roll v-if="isRollOpen" :key="vote.roll.roll_id" :vote="vote" />
      </details>
      <details v-if="workflow?.study">
        <summary>{{ t.study }}</summary>
        <p>{{ workflow.study }}</p>
      </details>
      <details v-if="boxNoticeCorrection" :key="vote.corrections?.length">
        <summary>{{ t.correctTimes }}</summary>
        <NoticeForm :vote="vote" :earliest="boxNoticeCorrection.not_before" @done="refresh" />
      </details>
      <details v-if="hasOtherSteps" class="others">
        <summary>{{ t.others }}</summary>
        <Actions v-model="selectedStep" :view="otherStepsView" :without="stepsShownElsewhere" @done="refresh" />
      </details>
    </div>
    <template #rail>
      <div><StageTimeline :stages="voteStages(vote)" :is-over="hasEndedEarly" /></div>
    </template>
  </PageLayout>
</template>
