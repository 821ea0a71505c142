<script setup lang="ts">
import { RaiseTopicLimits } from '../../api/lengths'
import type { SubjectView } from '../../api/types'
import { t } from '../../decisions/topics/words'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { navigate } from '../../router/router'
import { nameOf } from '../../words/words'

/** Lets a resident propose a topic. It is sent through the outbox. */
defineProps<{ subjects: SubjectView[] }>()
const form = useForm({ draft: 'topic', initial: { subject: '', title: '', text: '' } })
const { values } = form

async function submit() {
  const body = { subject: values.subject, title: values.title.trim(), text: values.text.trim() }
  await form.enqueue({ kind: 'topic', path: '/topics', title: body.title, body })
  navigate('/decide')
}
</script>

<template>
  <AppForm :form="form" :action="submit" :submit-label="t.send">
    <header>
      <h1>{{ t.propose }}</h1>
      <p class="soft">{{ t.proposeHow }}</p>
    </header>
    <SelectField id="subject" v-model="values.subject" :label="t.subject" required>
      <option value="" disabled>{{ t.chooseSubject }}</option>
      <option v-for="subject in subjects" :key="subject.code" :value="subject.code">{{ nameOf(subject) }}</option>
    </SelectField>
    <TextField
      id="title"
      v-model="values.title"
      :label="t.name"
      v-bind="RaiseTopicLimits.title"
      :placeholder="t.nameHow"
      required
    />
    <TextField
      id="text"
      v-model="values.text"
      :label="t.why"
      rows="5"
      v-bind="RaiseTopicLimits.text"
      :placeholder="t.whyHow"
      required
    />
  </AppForm>
</template>
