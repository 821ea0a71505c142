<script setup lang="ts">
import { useAction } from '../../../api/action'
import { read } from '../../../api/answers'
import { api } from '../../../api/client'
import { RaiseProblemTopicLimits } from '../../../api/lengths'
import { url } from '../../../api/routes'
import type { ProblemReceipt, ProblemSummary } from '../../../api/types'
import { draft } from '../../../forms/legacyDraft'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { nameOf } from '../../../words/words'
import { nameOfProblem, placeOf } from './summary'
import { t } from './words'

/** Raises a problem as a topic. Topics are public, so the proposed words quote no report. */
const props = defineProps<{ problem: ProblemSummary }>()
const emit = defineEmits<{ done: [receipt: ProblemReceipt] }>()
const { problem_id, category, case_ids } = props.problem
const subjects = read(() => '/topics/subjects')
const topicDraft = draft(
  `problem-topic-${problem_id}`,
  {
    subject: '',
    title: category ? nameOfProblem(props.problem) : placeOf(props.problem),
    text: t.proposal(case_ids.length),
  },
  [],
)
const { fields } = topicDraft
const sending = useAction()

const raise = () =>
  sending.run(async () => {
    const receipt = await api.post(url('/recurring-problems/{problem_id}/topics', { problem_id }), fields.value)
    topicDraft.clear()
    emit('done', receipt)
  })
</script>

<template>
  <form @submit.prevent="raise">
    <div class="field">
      <label for="topic-subject">{{ t.subject }}</label>
      <select id="topic-subject" v-model="fields.subject" class="input" required>
        <option v-for="each in subjects.answer.value?.items" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
      </select>
    </div>
    <div class="field"><label for="topic-title">{{ t.topicTitle }}</label><input id="topic-title" v-model="fields.title" class="input" :readonly="sending.busy" required v-bind="RaiseProblemTopicLimits.title" /></div>
    <div class="field"><label for="topic-text">{{ t.topicText }}</label><textarea id="topic-text" v-model="fields.text" class="input" :readonly="sending.busy" rows="4" required v-bind="RaiseProblemTopicLimits.text" /></div>
    <ErrorMessage :error="sending.error" />
    <button type="submit" class="button main" :disabled="sending.busy">{{ t.raise }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-3);
}
</style>
