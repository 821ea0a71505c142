<script setup lang="ts">
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { EntryView, OwnTask } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { hasRole } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { toTable } from '../lists/columns'
import { exportTable } from '../workbook'
import { hasOpenRelease, stepsOf, type TaskStep } from './task'
import TaskDetails from './TaskDetails.vue'
import TaskState from './TaskState.vue'
import { t } from './words'

/** A task with its history and the user's next steps. */
const props = defineProps<{ task: OwnTask; item: EntryView | undefined; forDistrict: boolean }>()
defineEmits<{ step: [step: TaskStep] }>()

const LIST_TIMEOUT_S = 40
const saving = useAction()

const saveNames = () =>
  saving.run(async () => {
    const listing = await api.post(url('/tasks/{task_id}/names', props.task), undefined, { timeoutS: LIST_TIMEOUT_S })
    const { headings, rows } = toTable(
      listing,
      listing.columns.map(source => ({ source })),
    )
    await exportTable(nameOfCode(props.task.community), headings, rows)
  })
</script>

<template>
  <li class="card">
    <div class="wrap apart">
      <p class="text">
        {{ task.text }}
        <TaskState :task="task" />
      </p>
      <div class="wrap">
        <a v-if="task.canvass_id && hasRole('clerk')" class="button" :href="`/desk/canvasses#${task.canvass_id}`">
          {{ t.progress }}
        </a>
        <button
          v-if="!forDistrict && hasRole('department') && hasOpenRelease(task)"
          type="button"
          class="button"
          :disabled="saving.busy"
          @click="saveNames"
        >
          {{ t.download }}
        </button>
        <button
          v-for="step in stepsOf(task, forDistrict)"
          :key="step"
          type="button"
          class="button"
          @click="$emit('step', step)"
        >
          {{ t[step] }}
        </button>
      </div>
    </div>
    <ErrorMessage v-if="saving.error" :error="saving.error" />
    <TaskDetails :task="task" :item="item" :for-district="forDistrict" />
  </li>
</template>

<style scoped>
li {
  overflow-wrap: anywhere;
}
li[aria-current] {
  border-color: var(--river);
}
.text {
  flex: 1 1 20rem;
}
</style>
