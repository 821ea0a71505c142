<script setup lang="ts">
import { RecordSmallHearingLimits as limits } from '../../../api/lengths'
import { url } from '../../../api/routes'
import type { SmallHearingView, WorkItem } from '../../../api/types'
import { t as courtyardWords } from '../../../decisions/courtyard/words'
import AppForm from '../../../forms/AppForm.vue'
import CheckboxField from '../../../forms/CheckboxField.vue'
import { useForm } from '../../../forms/form'
import NumberWarning from '../../../forms/NumberWarning.vue'
import TextField from '../../../forms/TextField.vue'
import { findIncompleteTask } from '../../../steps/schema'
import { t as stepWords } from '../../../steps/words'
import WorkField from '../../../steps/WorkField.vue'
import { t } from './words'

/** Records a small hearing's result, or corrects the record. */
const props = defineProps<{ hearing: SmallHearingView }>()
const emit = defineEmits<{ done: [] }>()
const { heard, agreement, attended, small_hearing_id: id, state } = props.hearing
const initial = { heard, agreement, attended, actions: [] as WorkItem[], reason: '', erase_earlier: false }
const form = useForm({ draft: `small-hearing ${id} ${state}`, initial })
const { values } = form
const concerns = { grids: props.hearing.places.map(({ grid }) => grid), topic_id: props.hearing.topic_id }

async function publish() {
  const missing = findIncompleteTask(values.actions)
  if (missing) throw new Error(stepWords.workLacks(...missing))
  const body = { ...values, attended: values.attended! }
  await form.post(url('/small-hearings/{small_hearing_id}/record', props.hearing), body)
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="publish" :submit-label="t.publish">
    <p class="soft">{{ t.isPublic }}</p>
    <TextField v-model="values.attended" name="attended" :label="t.attended" type="number" required />
    <TextField
      v-model="values.heard"
      name="heard"
      :label="courtyardWords.heard"
      required
      v-bind="limits.heard"
      rows="3"
    />
    <TextField
      v-model="values.agreement"
      name="agreement"
      :label="courtyardWords.agreement"
      v-bind="limits.agreement"
      rows="3"
    />
    <div>
      <p class="label">{{ courtyardWords.work }}</p>
      <WorkField id="work" v-model="values.actions" :concerns="concerns" />
    </div>
    <TextField
      v-if="hearing.state === 'recorded'"
      v-model="values.reason"
      name="reason"
      :label="t.reason"
      required
      v-bind="limits.reason"
    />
    <CheckboxField v-if="hearing.state === 'recorded'" v-model="values.erase_earlier" :label="t.eraseEarlier" />
    <NumberWarning :texts="[values.heard, values.agreement, values.reason]" />
  </AppForm>
</template>
