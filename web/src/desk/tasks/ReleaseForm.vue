<script setup lang="ts">
import { ReleaseTaskNamesLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { OwnTask } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { sourceLabels } from '../lists/columns'
import CountList from './CountList.vue'
import { t } from './words'

/** The service centre releases the names that a task asks for. */
const props = defineProps<{ task: OwnTask }>()
const emit = defineEmits<{ done: [] }>()

const COLUMNS = ['name', 'sex', 'age', 'household', 'phone', 'id_number'] as const
const options = COLUMNS.map(value => ({ value, label: sourceLabels()[value] }))
const counts = useQuery(() => url('/tasks/{task_id}/counts', props.task)).data
const form = useForm({
  draft: `task-release ${props.task.task_id}`,
  initial: { columns: ['name'] as (typeof COLUMNS)[number][], reason: '' },
})
const { values } = form

async function send() {
  await form.post(url('/tasks/{task_id}/release', props.task), values)
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="send" :submit-label="t.release">
    <CountList v-if="counts" :counts="counts" :task="task" />
    <ChoiceField v-model="values.columns" name="columns" :label="t.columns" :options="options" />
    <TextField
      v-model="values.reason"
      name="reason"
      :label="t.reason"
      rows="3"
      v-bind="ReleaseTaskNamesLimits.reason"
      required
    />
    <p class="soft">{{ t.releaseHow }}</p>
  </AppForm>
</template>
