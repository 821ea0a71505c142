<script setup lang="ts">
import { useAction } from '../../api/action'
import { api, download } from '../../api/client'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { EntryView, OwnTask, TaskCounts } from '../../api/types'
import DistrictPhones from '../../district/DistrictPhones.vue'
import { nameOfCode } from '../../district/names'
import { hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'
import { formatDateTime, formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Tag from '../../ui/Tag.vue'
import { nameOf } from '../../words/words'
import { toTable } from '../lists/columns'
import { exportTable } from '../lists/exporting'
import { formatYuan } from '../money'
import CountList from './CountList.vue'
import { countsOf, describeRequest, historyOf, hasOpenRelease, stepsOf, type TaskStep } from './task'
import { t } from './words'

/** A task with its history and the user's next steps. */
const props = defineProps<{ task: OwnTask; item: EntryView | undefined; forDistrict: boolean }>()
defineEmits<{ step: [step: TaskStep] }>()

const LIST_TIMEOUT_S = 40
const saving = useAction()
const isPast = (day: string) => day < localDay()

const saveNames = () =>
  saving.run(async () => {
    const listing = await api.post(url('/tasks/{task_id}/names', props.task), undefined, { timeoutS: LIST_TIMEOUT_S })
    const { headings, rows } = toTable(
      listing,
      listing.columns.map(source => ({ source })),
    )
    await exportTable(nameOfCode(props.task.community), headings, rows)
  })
const saveCounts = (counts: TaskCounts) =>
  saving.run(() => {
    const cells = countsOf(counts, props.task)
    const community = nameOfCode(props.task.community)
    return exportTable(
      community,
      [t.community, ...cells.map(([label]) => label)],
      [[community, ...cells.map(([, count]) => count)]],
    )
  })
const saveFile = (media_id: string, name: string) =>
  saving.run(() =>
    download(url('/tasks/{task_id}/media/{media_id}', { task_id: props.task.task_id, media_id }), {}, name),
  )
const catalogue = props.task.request?.people?.service ? useQuery(() => '/catalogue').data : null
</script>

<template>
  <li class="card">
    <div class="wrap apart">
      <p class="text">
        {{ task.text }}
        <Tag v-if="task.withdrawn_at" tone="wait">{{ t.withdrawn }}</Tag>
        <Tag v-else-if="task.done_at" tone="good">{{ t.taskDone }}</Tag>
        <Tag v-else-if="task.rule_by" :tone="isPast(task.rule_by) ? 'late' : 'wait'">
          {{ (isPast(task.rule_by) ? t.rulingLate : t.disputed)(formatFullDate(task.rule_by)) }}
        </Tag>
        <Tag v-else-if="task.paused" tone="late">{{ t.paused }}</Tag>
        <Tag v-else-if="isPast(task.due_on)" tone="late">{{ t.taskOverdue }}</Tag>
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
    <p class="soft">
      {{ nameOfCode(task.department) }} → {{ nameOfCode(task.community) }} · {{ item && nameOf(item) }} · {{ t.dueOn }}
      {{ formatFullDate(task.due_on) }} · {{ t.amount }} {{ formatYuan(task.funding_fen) }}
    </p>
    <p v-if="task.disputed_at && !forDistrict">
      {{ t.meanwhile }}
      <DistrictPhones />
    </p>
    <p v-if="task.request">{{ describeRequest(task.request, catalogue?.items) }}</p>
    <div v-for="({ at, labels, text, report }, index) in historyOf(task)" :key="index" class="line">
      <p class="soft">{{ [formatDateTime(at), ...labels].join(' · ') }}</p>
      <p v-if="text">{{ text }}</p>
      <CountList v-if="report?.counts" :counts="report.counts" :task="task" />
      <div v-if="report" class="wrap">
        <button v-if="report.counts" type="button" class="button plain" @click="saveCounts(report.counts)">
          {{ t.exportCounts }}
        </button>
        <button
          v-for="({ media_id }, position) in report.evidence"
          :key="media_id"
          type="button"
          class="button plain"
          @click="saveFile(media_id, t.file(position + 1))"
        >
          {{ t.file(position + 1) }}
        </button>
      </div>
    </div>
    <ErrorMessage v-if="saving.error" :error="saving.error" />
  </li>
</template>

<style scoped>
li {
  overflow-wrap: anywhere;
}
.text {
  flex: 1 1 20rem;
}
.line {
  padding-left: var(--gap-3);
  border-left: 3px solid var(--line);
  white-space: pre-line;
}
</style>
