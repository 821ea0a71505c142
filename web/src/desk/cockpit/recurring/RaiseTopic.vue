<script setup lang="ts">
import { RaiseProblemTopicLimits } from '../../../api/lengths'
import { useQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import type { ProblemReceipt, ProblemSummary } from '../../../api/types'
import AppForm from '../../../forms/AppForm.vue'
import { useForm } from '../../../forms/form'
import SelectField from '../../../forms/SelectField.vue'
import TextField from '../../../forms/TextField.vue'
import { nameOf } from '../../../words/words'
import { problemTitle, placeName } from './summary'
import { t } from './words'

/** Raises a problem as a topic. Topics are public, so the suggested text does not quote any report. */
const props = defineProps<{ problem: ProblemSummary }>()
const emit = defineEmits<{ done: [receipt: ProblemReceipt] }>()
const { problem_id, category, case_ids } = props.problem
const subjectsQuery = useQuery(() => '/topics/subjects')
const form = useForm({
  draft: `problem-topic-${problem_id}`,
  initial: {
    subject: '',
    title: category ? problemTitle(props.problem) : placeName(props.problem),
    text: t.proposal(case_ids.length),
  },
})
const { values } = form

async function raiseTopic() {
  emit('done', await form.post(url('/recurring-problems/{problem_id}/topics', { problem_id }), values))
}
</script>

<template>
  <AppForm :form="form" :action="raiseTopic" :submit-label="t.raise">
    <SelectField id="topic-subject" v-model="values.subject" name="subject" :label="t.subject" required>
      <option v-for="subject in subjectsQuery.data.value?.items" :key="subject.code" :value="subject.code">
        {{ nameOf(subject) }}
      </option>
    </SelectField>
    <TextField
      id="topic-title"
      v-model="values.title"
      name="title"
      :label="t.topicTitle"
      v-bind="RaiseProblemTopicLimits.title"
      required
    />
    <TextField
      id="topic-text"
      v-model="values.text"
      name="text"
      :label="t.topicText"
      rows="4"
      v-bind="RaiseProblemTopicLimits.text"
      required
    />
  </AppForm>
</template>
