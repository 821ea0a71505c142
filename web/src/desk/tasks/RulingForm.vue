<script setup lang="ts">
import { RuleOnTaskLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { OwnTask, TaskRuling } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { t } from './words'

/** The district rules on a dispute, or corrects its ruling. With a `meetingId`, the chair records a resolution. */
const props = defineProps<{ task: Pick<OwnTask, 'task_id' | 'disputed_at'>; meetingId?: string }>()
const emit = defineEmits<{ done: [] }>()

const form = useForm({
  draft: `task-ruling ${props.task.task_id}`,
  initial: { ruling: 'withdrawn' as TaskRuling['ruling'], reason: '', yuan: '' as number | '' },
})
const { values } = form

async function send() {
  const { yuan, ...ruling } = values
  const body = { ...ruling, funding_fen: Math.round(100 * Number(yuan)), corrects: !props.task.disputed_at }
  const meeting_id = props.meetingId
  if (meeting_id) await form.post(url('/tasks/{task_id}/resolution', props.task), { ...body, meeting_id })
  else await form.post(url('/tasks/{task_id}/ruling', props.task), body)
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="send" :submit-label="t.save">
    <ChoiceField
      v-model="values.ruling"
      name="ruling"
      :label="meetingId ? t.resolution : t.ruling"
      :hint="t.rulingHow"
      :options="t.outcomes"
    />
    <TextField
      v-if="values.ruling === 'funded'"
      v-model="values.yuan"
      name="funding_fen"
      :label="t.newTotal"
      type="number"
      min="0"
      step="0.01"
      required
    />
    <TextField
      v-model="values.reason"
      name="reason"
      :label="t.reason"
      rows="3"
      v-bind="RuleOnTaskLimits.reason"
      required
    />
  </AppForm>
</template>
