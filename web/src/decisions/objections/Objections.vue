<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { AnsweredObjection, ObjectionView, VoteActions, VoteView } from '../../api/types'
import { hasDesk } from '../../router/router'
import { hasRole } from '../../session/session'
import ActionForm from '../../steps/ActionForm.vue'
import { t as stepWords } from '../../steps/words'
import { isPast } from '../../time/clock'
import { formatDateTime } from '../../time/format'
import { allows } from '../actions'
import Objector from './Objector.vue'
import '../decisions.css'
import { answererOf } from './targets'
import { t } from '../words'

/** The objections to a vote's roll or result, each with its answer or the form for one. */
const props = defineProps<{
  vote: VoteView
  workflow?: VoteActions | null
  /** The reader is on the vote's election committee. */
  presides?: boolean
}>()
const emit = defineEmits<{ answered: [] }>()
const objectionsQuery = useQuery(() => url('/votes/{vote_id}/objections', props.vote))
/** An election lists all objections as published, since they hold it up; the text is added where it may be read. */
const objections = computed<(AnsweredObjection & Partial<ObjectionView>)[]>(() => {
  const readable = objectionsQuery.data.value?.items ?? []
  if (!props.vote.election_id) return readable
  return props.vote.objections.map(each => ({
    ...readable.find(({ objection_id }) => objection_id === each.objection_id),
    ...each,
  }))
})
/** Return whether answers are accepted now, and the user belongs to the body that answers this kind of objection. */
function mayAnswer({ about }: AnsweredObjection): boolean {
  const userIs = { committee: hasRole('committee'), electionCommittee: props.presides, district: hasRole('dispatcher') }
  return allows(props.workflow?.actions, 'answer_objection') && userIs[answererOf(props.vote, about)]
}
const answeringId = ref('')
watch(
  () => props.vote.objections.length,
  () => objectionsQuery.refresh(),
)

async function onAnswered() {
  answeringId.value = ''
  await objectionsQuery.refresh()
  emit('answered')
}
</script>

<template>
  <section class="stack" v-if="objections.length">
    <h3 class="subheading">{{ vote.election_id ? t.objectionsAndComplaints : t.objections }}</h3>
    <ul class="ruled-list">
      <li v-for="each in objections" :key="each.objection_id">
        <p v-if="each.text" class="user-text">{{ each.text }}</p>
        <p class="soft">
          {{ t.about[each.about] }} · {{ formatDateTime(each.raised_at) }}
          <Objector v-if="each.objector_id && hasDesk" :id="each.objector_id" />
          <template v-if="each.in_person">· {{ t.inPerson }}</template>
        </p>
        <p v-if="each.due_at && !each.answered_at" :class="isPast(each.due_at) ? 'fault' : 'soft'">
          {{ t.answerBy(formatDateTime(each.due_at)) }}
          <strong v-if="isPast(each.due_at)">{{ t.overdue }}</strong>
        </p>
        <p v-if="each.answered_at">{{ each.upheld ? t.upheld : t.dismissed }} · {{ each.reason }}</p>
        <p v-else-if="!mayAnswer(each)">{{ t.awaitsAnswer[answererOf(vote, each.about)] }}</p>
        <template v-else-if="answeringId === each.objection_id">
          <p v-if="vote.election_id && each.about === 'result'" class="caution" role="note">{{ t.onlyAnswerIsSeen }}</p>
          <ActionForm
            :view="{ vote_id: vote.vote_id, objection_id: each.objection_id, version: workflow?.version }"
            step="answer_objection"
            @done="onAnswered"
            @cancel="answeringId = ''"
          />
        </template>
        <div v-else data-unanswered>
          <button type="button" class="button" @click="answeringId = each.objection_id">
            {{ stepWords.steps.answer_objection }}
          </button>
        </div>
      </li>
    </ul>
  </section>
</template>
