<script setup lang="ts">
import { NoteDataRequestLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { DataWish, PersonView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { t } from './words'

/** Records a request, made at the service counter, to correct or delete a resident's data. */
const props = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ done: [message: string]; cancel: [] }>()

const form = useForm({
  draft: `data-request ${props.person.person_id}`,
  tabOnly: true,
  initial: { kind: 'deletion' as DataWish, text: '' },
})
const { values } = form

async function recordRequest() {
  await form.post(url('/people/{person_id}/data-requests', props.person), { ...values, text: values.text.trim() })
  emit('done', t.isNoted)
}
</script>

<template>
  <AppForm :form="form" :action="recordRequest" :submit-label="t.note" @cancel="emit('cancel')">
    <div>
      <h3>{{ t.noteRequest }}</h3>
      <p class="soft">{{ t.noteHow }}</p>
    </div>
    <ChoiceField v-model="values.kind" :label="t.noteRequest" :options="t.wishes" hide-label list />
    <TextField
      v-model="values.text"
      name="text"
      :label="t.theirWords"
      rows="3"
      v-bind="NoteDataRequestLimits.text"
      :required="values.kind === 'correction'"
    />
  </AppForm>
</template>
