<script setup lang="ts">
import { url } from '../src/api/routes'
import AppForm from '../src/forms/AppForm.vue'
import CheckboxField from '../src/forms/CheckboxField.vue'
import ChoiceField from '../src/forms/ChoiceField.vue'
import { useForm } from '../src/forms/form'
import SelectField from '../src/forms/SelectField.vue'
import TextField from '../src/forms/TextField.vue'

const {
  subject = () => 'a',
  withNote,
  tabOnly,
} = defineProps<{ subject?: () => string; withNote?: boolean; tabOnly?: boolean }>()
const form = useForm({
  draft: 'example',
  tabOnly,
  initial: () => ({ title: '', secret: '', subject: subject(), count: 1, urgent: false, tags: [] as string[] }),
  unsaved: ['secret'],
})
const { values } = form

async function send() {
  const text = JSON.stringify([values.count, values.urgent, values.tags])
  await form.post('/topics', { title: values.title, subject: values.subject, text })
  if (withNote) await form.post(url('/cases/{case_id}/notes', { case_id: 'c1' }), { text: form.submittedAt() })
}
</script>

<template>
  <AppForm :form="form" :action="send" submit-label="Send">
    <TextField id="title" v-model="values.title" name="title" label="Title" minlength="2" required />
    <TextField id="secret" v-model="values.secret" label="Secret" type="password" />
    <TextField id="count" v-model="values.count" label="Count" type="number" max="9" />
    <SelectField id="subject" v-model="values.subject" label="Subject" :options="{ a: 'A', b: 'B' }" />
    <CheckboxField id="urgent" v-model="values.urgent" label="Urgent" />
    <ChoiceField v-model="values.tags" label="Tags" :options="{ x: 'X', y: 'Y' }" />
  </AppForm>
</template>
