<script setup lang="ts">
import type { OwnTask } from '../../api/types'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import Tag from '../../ui/Tag.vue'
import { t } from './words'

/** A task's state, unless it is simply open. */
defineProps<{ task: OwnTask }>()
const isPast = (day: string) => day < localDay()
</script>

<template>
  <Tag v-if="task.withdrawn_at">{{ t.withdrawn }}</Tag>
  <Tag v-else-if="task.done_at" tone="good">{{ t.taskDone }}</Tag>
  <Tag v-else-if="task.rule_by" :tone="isPast(task.rule_by) ? 'late' : 'wait'">
    {{ (isPast(task.rule_by) ? t.rulingLate : t.disputed)(formatFullDate(task.rule_by)) }}
  </Tag>
  <Tag v-else-if="task.paused" tone="late">{{ t.paused }}</Tag>
  <Tag v-else-if="isPast(task.due_on)" tone="late">{{ t.taskOverdue }}</Tag>
</template>
