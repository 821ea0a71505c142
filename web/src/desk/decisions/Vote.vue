<script setup lang="ts">
import { computed, defineAsyncComponent, onScopeDispose, ref } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { DecisionAction } from '../../api/types'
import Concerns from '../../decisions/result/Concerns.vue'
import Turnout from '../../decisions/result/Turnout.vue'
import { countOf } from '../../decisions/result/wording'
import { hasRole } from '../../session/session'
import Actions from '../../steps/Actions.vue'
import { formOf, type View } from '../../steps/form'
import { formatFullDate, formatDateTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import './decisions.css'
import { givenFor, givenToCorrect } from './defaults'
import Next from './Next.vue'
import Objections from './Objections.vue'
import Papers from './Papers.vue'
import { pathOf } from './path'
import Path from './Path.vue'
import Result from './Result.vue'
import Roll from './Roll.vue'
import RowLink from './RowLink.vue'
import TakeObjection from './TakeObjection.vue'
import { isElection, kindOf, stateOf, t } from './words'

/** One vote as a path: what is done, and the next step with its day by law, what it lacks, and its form. */
const props = defineProps<{ voteId: string }>()
const emit = defineEmits<{ changed: [] }>()

const Prints = defineAsyncComponent(() => import('./vote/Prints.vue'))
// Few votes need it, and it brings the phone's texts along.
const DoubtedSubjects = defineAsyncComponent(() => import('../../decisions/vote/DoubtedSubjects.vue'))
const Again = defineAsyncComponent(() => import('./vote/Again.vue'))
const Election = defineAsyncComponent(() => import('./election/Election.vue'))

const found = read(() => url('/votes/{vote_id}', { vote_id: props.voteId }))
const offered = read(() => url('/votes/{vote_id}/actions', { vote_id: props.voteId }))
const vote = found.answer
const other = ref('')
const isOver = computed(() => ['voided', 'failed_quorum'].includes(vote.value!.state))

const count = computed(() => countOf(vote.value) ?? countOf(offered.answer.value?.preliminary))
const action = computed(() => offered.answer.value?.actions.find(({ step }) => step === offered.answer.value!.next))
/** The desk drafts questions alone: a draft that says more would lose it here. */
const isOffered = ({ step, lacks, not_before }: DecisionAction) =>
  !lacks?.length &&
  (!not_before || step === 'correct_notice') &&
  (step !== 'edit' || (vote.value!.subject === 'question' && !vote.value!.repeats))
const view = computed<View>(() => ({
  vote_id: props.voteId,
  version: offered.answer.value?.version,
  rules: action.value?.rules,
  given: action.value && givenFor(action.value, vote.value),
}))
/** An edit replaces the whole draft, so it repeats what its form does not ask for. */
const keptByEdit = computed(() => ({ places: vote.value!.places ?? [], automatic: !!vote.value!.automatic }))
const others = computed<View>(() => ({
  ...view.value,
  given: givenToCorrect(other.value, vote.value!),
  ...(other.value === 'edit' && { fixed: keptByEdit.value }),
  actions: offered.answer.value?.actions.filter(isOffered),
}))
/** A draft whose words leave its subject open is edited first, so that the committee names the subject. */
const clarification = computed(() =>
  vote.value?.doubted_subjects?.length && !vote.value.topic_subject
    ? offered.answer.value?.actions.find(each => each.step === 'edit' && isOffered(each))
    : undefined,
)
/** An upheld objection to the roll is met by correcting the register, and making the roll again. */
const newRoll = computed(() => remedy('roll_published', 'request_roll'))
const recount = computed(() => remedy('published', 'recount'))
const remedy = (state: string, step: string): DecisionAction | undefined =>
  action.value?.lacks?.some(({ code }) => code === 'objection_upheld') && vote.value?.state === state
    ? offered.answer.value?.actions.find(each => each.step === step && isOffered(each))
    : undefined
const shownAbove = computed(() => [
  ...[action, clarification, recount].map(each => each.value?.step ?? ''),
  'object',
  'answer_objection',
])
const hasOthers = computed(() =>
  others.value.actions?.some(({ step }) => formOf(step) && !shownAbove.value.includes(step)),
)
const takesObjections = computed(() => others.value.actions?.some(({ step }) => step === 'object'))
const rollIsOpen = ref(false)
const until = computed(() => {
  const { state, opens_at, closes_at } = vote.value!
  return state === 'noticed' ? opens_at : ['open', 'extended'].includes(state) ? closes_at : null
})

/** Time and other parts of the system move a vote too, people vote, and colleagues do what a step still lacks. */
const POLL_MS = 2500
const polling = setInterval(() => {
  const isMoving = vote.value && (action.value ? !!action.value.lacks?.length : vote.value.state in t.waiting)
  const isCounted = vote.value?.automatic && ['closed', 'counting', 'preliminary'].includes(vote.value.state)
  // The two readings can fall on either side of a step.
  const isBehind = vote.value?.state === 'roll_requested' || vote.value?.version !== offered.answer.value?.version
  if ((isMoving || isCounted || (isBehind && offered.answer.value)) && !document.hidden) void refresh()
}, POLL_MS)
onScopeDispose(() => clearInterval(polling))

async function refresh() {
  await Promise.all([found.refresh(), offered.refresh()])
  emit('changed')
}
</script>

<template>
  <Listing v-if="!vote" :reading="found" :empty="false" nothing="" />
  <article v-else class="decision">
    <header>
      <p class="soft">{{ kindOf(vote) }} · {{ stateOf(vote) }}</p>
      <h2>{{ vote.title }}</h2>
      <p v-if="vote.text !== vote.title">{{ vote.text }}</p>
      <Concerns :vote="vote" />
      <Turnout :vote="vote" />
      <p v-if="vote.subject !== 'question' && vote.roll && !vote.opens_at">{{ t.electionDay(formatFullDate(vote.roll.as_of)) }}</p>
      <p v-if="isElection(vote) && !count">{{ t.seats(vote.seats) }}</p>
      <p v-if="vote.void_reason && !count" class="fault">{{ vote.void_reason }}</p>
      <DoubtedSubjects v-if="vote.doubted_subjects?.length" :codes="vote.doubted_subjects" />
    </header>
    <div class="now">
      <template v-if="clarification">
        <p>{{ t.nameSubject }}</p>
        <Next :action="clarification" form="edit" :view="{ ...view, given: givenToCorrect('edit', vote), fixed: keptByEdit }" @done="refresh" />
      </template>
      <template v-else-if="newRoll">
        <p>{{ t.correctRegister }} <a href="/people">{{ t.openRegister }}</a></p>
        <Next :action="newRoll" form="request_roll" :view="{ ...view, given: givenFor(newRoll, vote) }" @done="refresh" />
      </template>
      <Next v-else-if="recount" :action="recount" form="recount" :view="view" @done="refresh" />
      <Next v-else-if="action && formOf(action.step)" :action="action" :form="action.step" :view="view" @done="refresh" />
      <section v-else-if="action?.step !== 'name_candidates' && !(isOver && count)" class="next" :aria-label="t.next">
        <h3>{{ t.waiting[vote.state] ?? stateOf(vote) }}</h3>
        <p v-if="until" class="day">{{ (vote.state === 'noticed' ? t.votingFrom : t.until)(formatDateTime(until)) }}</p>
        <p v-if="vote.roll?.count && vote.opens_at" class="tally"><strong>{{ vote.participated }}</strong>/{{ vote.roll.count }} {{ t.participated }}</p>
      </section>
      <p v-if="action?.lacks?.some(({ code }) => code === 'too_few_electors')">{{ t.tooFew }}</p>
      <Prints v-if="vote.roll?.count && !count && !isOver" :vote="vote" />
      <p v-if="vote.opens_at && !count && !isOver" class="soft">{{ t.papersHow }}</p>
      <p v-if="vote.followed_by"><RowLink :to="vote.followed_by">{{ t.openNextRound }}</RowLink></p>
      <Again v-if="vote.state === 'failed_quorum' && vote.subject === 'question' && hasRole('committee')" :vote="vote" @begun="emit('changed')" />
      <Papers v-if="vote.participated" :vote-id="voteId" />
      <Result v-if="count" :vote="vote" :count="count" />
      <Election v-if="vote.subject !== 'question'" :vote="vote" :actions="offered.answer.value?.actions ?? []" @changed="refresh" />
      <Objections v-if="vote.objections.length" :vote="vote" :version="offered.answer.value?.version" @answered="refresh" />
      <details v-if="takesObjections">
        <summary>{{ t.takeInPerson }}</summary>
        <TakeObjection :id="voteId" :to="vote.state === 'published' ? 'result' : 'roll'" @taken="refresh" />
      </details>
      <details v-if="vote.roll?.count" @toggle="rollIsOpen = ($event.target as HTMLDetailsElement).open">
        <summary>{{ t.roll(vote.roll.count) }}</summary>
        <Roll v-if="rollIsOpen" :key="vote.roll.roll_id" :vote="vote" />
      </details>
      <details v-if="offered.answer.value?.study">
        <summary>{{ t.study }}</summary>
        <p>{{ offered.answer.value.study }}</p>
      </details>
      <details v-if="hasOthers" class="others">
        <summary>{{ t.others }}</summary>
        <Actions v-model="other" :view="others" :without="shownAbove" @done="refresh" />
      </details>
    </div>
    <Path class="path" :stages="pathOf(vote)" :is-over="isOver" />
  </article>
</template>

