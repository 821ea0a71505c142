<script setup lang="ts">
import { computed, defineAsyncComponent, onMounted, ref, watchEffect } from 'vue'
import { refreshAll } from '../../api/query'
import DangerAlarm from '../../case/alarms/DangerAlarm.vue'
import { resumeDecisions } from '../../case/centre/triageDecisions'
import { navigate } from '../../router/router'
import { useKeys } from '../../ui/keys'
import Frame from '../Frame.vue'
import DecisionToast from './DecisionToast.vue'
import QueueHeader from './QueueHeader.vue'
import QueueList from './QueueList.vue'
import ReportPane from './ReportPane.vue'
import { provideTriage } from './state'
import { t } from './words'

// The dispatcher's page: the queue of reports and tasks, beside the one that is open.

const TaskPane = defineAsyncComponent(() => import('./TaskPane.vue'))

const { queue, decisions } = provideTriage()
onMounted(resumeDecisions)

const frame = ref<InstanceType<typeof Frame>>()
/** The number of reports to classify, including those beyond the loaded page. */
const reportCount = computed(() => {
  if (!queue.page || queue.isFiltered) return undefined
  if (!queue.page.next_cursor) return queue.reports.length
  const serverCount = frame.value?.counts?.items.find(({ desk }) => desk === 'triage')?.waiting
  return serverCount && queue.reports.length + Math.max(0, serverCount - queue.page.items.length)
})
const currentTask = computed(() => (queue.currentReport ? undefined : queue.currentRow?.tasks[0]))
const activeCaseIds = computed(() =>
  currentTask.value ? [currentTask.value.caseId] : decisions.targets.map(report => report.case_id),
)

const isAlarmShown = ref(false)
const lastAnsweredDangerId = ref('')
// Confirming a danger can dispatch the open report, and then the next one opens.
watchEffect(() => {
  if (queue.isCurrentGone && queue.currentRow?.key === lastAnsweredDangerId.value) queue.open(queue.nextReportId())
})

function finishTask() {
  const finishedKey = queue.currentRow?.key
  queue.move(1)
  // The last row has no next one to move to.
  if (queue.currentRow?.key === finishedKey) queue.open(queue.nextReportId())
  refreshAll()
}

function openCasePage() {
  const caseId = currentTask.value?.caseId ?? queue.currentReport?.case_id
  if (caseId) navigate(`/cases/${caseId}`)
}
useKeys([{ keys: ['o'], name: () => t.openCase, handler: openCasePage }])
</script>

<template>
  <Frame ref="frame" :title="t.title" :waiting="reportCount">
    <div class="triage">
      <DangerAlarm
        class="alarm"
        :selected-ids="activeCaseIds"
        @answered="lastAnsweredDangerId = $event"
        @asks="isAlarmShown = $event"
      />
      <section class="list" :aria-label="t.title">
        <QueueHeader :total="reportCount" />
        <QueueList :keeps-page-scroll="isAlarmShown" />
        <p class="wrap">
          <a class="button plain" href="/desk/automatic">{{ t.automatic }}</a>
          <a class="button plain" href="/desk/danger-rules">{{ t.dangerRules }}</a>
        </p>
      </section>

      <section class="detail" :aria-label="queue.currentReport?.number">
        <ReportPane v-if="queue.currentReport" :report="queue.currentReport" />
        <TaskPane v-else-if="currentTask" :key="queue.currentRow!.key" :task="currentTask" @done="finishTask" />
        <div v-else-if="queue.page && queue.isFiltered" class="done">
          <h2>{{ t.noneMatches }}</h2>
        </div>
        <div v-else-if="queue.page && !queue.page.next_cursor" class="done">
          <h2>{{ t.allDone }}</h2>
          <p class="soft">{{ t.allDoneHow }}</p>
        </div>
      </section>
    </div>
    <DecisionToast />
  </Frame>
</template>

<style scoped>
.triage {
  display: grid;
  height: 100%;
  grid-template: 'alarm alarm' auto 'list detail' minmax(0, 1fr) / clamp(15rem, 28vw, 25rem) minmax(0, 1fr);
}
.alarm {
  grid-area: alarm;
}
.list {
  grid-area: list;
  min-height: 0;
  overflow: auto;
  scroll-padding-top: 3rem;
  border-right: 1px solid var(--line);
}
.detail {
  grid-area: detail;
  display: grid;
  min-height: 0;
  background: var(--paper);
  grid-template-rows: minmax(0, 1fr) auto;
}
.done {
  display: grid;
  align-content: center;
  gap: var(--gap-2);
  text-align: center;
}
/* The whole page scrolls here, so keep the queue in view. */
@media (max-width: 59.99rem) {
  .list {
    position: sticky;
    top: 0;
    height: 100vh;
  }
}
@media (max-width: 47.99rem) {
  .triage {
    height: auto;
    grid-template: 'alarm' auto 'list' auto 'detail' auto / minmax(0, 1fr);
  }
  .list {
    position: static;
    height: 40vh;
    border-right: 0;
    border-bottom: 1px solid var(--line);
  }
}
</style>
