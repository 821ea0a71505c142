<script setup lang="ts">
import { useAction } from '../../api/action'
import { download } from '../../api/client'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { EntryView, OwnTask, TaskCounts } from '../../api/types'
import DistrictPhones from '../../district/DistrictPhones.vue'
import { nameOfCode } from '../../district/names'
import { hasRole } from '../../session/session'
import { formatDateTime, formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { nameOf } from '../../words/words'
import { exportTable } from '../workbook'
import { formatYuan } from '../money'
import CountList from './CountList.vue'
import { countsOf, describeRequest, historyOf, meetingOf } from './task'
import { t } from './words'

/** A task's terms and history, with the counts and files that were handed in. */
const props = defineProps<{ task: OwnTask; item: EntryView | undefined; forDistrict: boolean }>()

const saving = useAction()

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
  <p class="soft">
    {{ nameOfCode(task.department) }} → {{ nameOfCode(task.community) }} · {{ item && nameOf(item) }} · {{ t.dueOn }}
    {{ formatFullDate(task.due_on) }} · {{ t.amount }} {{ formatYuan(task.funding_fen) }}
  </p>
  <p v-if="task.disputed_at && !forDistrict">
    {{ t.meanwhile }}
    <DistrictPhones />
  </p>
  <p v-if="meetingOf(task)">
    <a v-if="forDistrict || hasRole('committee')" :href="`/desk/conference#${meetingOf(task)}`">{{ t.referred }}</a>
    <template v-else>{{ t.referred }}</template>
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
</template>

<style scoped>
.line {
  padding-left: var(--gap-3);
  border-left: 3px solid var(--line);
  white-space: pre-line;
}
</style>
