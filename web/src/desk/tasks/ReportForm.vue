<script setup lang="ts">
import { ref } from 'vue'
import { ReportTaskDoneLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { OwnTask } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import TextField from '../../forms/TextField.vue'
import { upload } from '../../outbox/delivery'
import { hasRole } from '../../session/session'
import FilePicker from '../../steps/FilePicker.vue'
import CountList from './CountList.vue'
import { t } from './words'

/** Reports a task as done. The service centre can add counts and files. */
const props = defineProps<{ task: OwnTask }>()
const emit = defineEmits<{ done: [] }>()

const isClerk = hasRole('clerk')
const hasCounts = isClerk && (!!props.task.canvass_id || props.task.request?.kind === 'list')
const counts = hasCounts ? useQuery(() => url('/tasks/{task_id}/counts', props.task)).data : undefined
const form = useForm({
  draft: `/tasks/${props.task.task_id}/completion ${t.reportDone}`,
  initial: { text: '', with_counts: hasCounts },
  files: ['evidence'],
})
const { values, files } = form
const isConfirmed = ref(false)

async function send() {
  const evidence: string[] = []
  for (const file of files.evidence) evidence.push(await upload(file, file.bytes))
  await form.post(url('/tasks/{task_id}/completion', props.task), { ...values, evidence })
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="send" :submit-label="t.save">
    <div v-if="counts?.check?.unvisited" class="notice">
      <p>{{ t.unchecked(counts.check.unvisited, counts.check.total) }}</p>
      <CheckboxField v-model="isConfirmed" name="confirmed" :label="t.reportAnyway" required />
    </div>
    <CheckboxField v-if="hasCounts" v-model="values.with_counts" name="with_counts" :label="t.withCounts" />
    <CountList v-if="counts && values.with_counts" :counts="counts" :task="task" />
    <p v-if="task.request && !isClerk" class="notice">{{ t.byCentre }}</p>
    <TextField
      v-model="values.text"
      name="text"
      :label="t.howDone"
      :hint="t.noNames"
      rows="3"
      v-bind="ReportTaskDoneLimits.text"
    />
    <FormField v-if="isClerk" v-slot="{ control }" name="evidence" :label="t.files" :hint="t.filesHow">
      <FilePicker :id="control.id" v-model="files.evidence" />
    </FormField>
  </AppForm>
</template>
