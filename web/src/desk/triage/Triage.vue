<script setup lang="ts">
import { computed, defineAsyncComponent, provide, ref, watchEffect } from 'vue'
import { HAS_PAGE_ALARM } from '../../case/alarms/pageAlarm'
import { refusals } from '../../case/centre/triageDecisions'
import { lazyPage } from '../../router/router'
import Tag from '../../ui/Tag.vue'
import TodoPage from '../inbox/TodoPage.vue'
import DecisionToast from './DecisionToast.vue'
import ReportPane from './ReportPane.vue'
import { provideTriage } from './state'
import { t } from './words'

// The dispatcher's 待办, which adds the alarm, and one key for each report.

// Unlike the hints, an alarm that fails to load says so.
const DangerAlarm = lazyPage(() => import('../../case/alarms/DangerAlarm.vue'))
const ReportFilters = defineAsyncComponent(() => import('./ReportFilters.vue'))
const AutomaticStatus = defineAsyncComponent(() => import('../automatic/AutomaticStatus.vue'))
const IncidentsLink = defineAsyncComponent(() => import('../incidents/IncidentsLink.vue'))
const NoAlerts = defineAsyncComponent(() => import('./NoAlerts.vue'))

const { inbox, queue, decisions } = provideTriage()
provide(HAS_PAGE_ALARM, true)

const activeCaseIds = computed(() => {
  if (queue.currentReport) return decisions.targets.map(report => report.case_id)
  return inbox.current?.case_id ? [inbox.current.case_id] : []
})
const cityUrgencies = computed(() => new Map(queue.reports.map(report => [report.case_id, report.city_urgency])))

const lastAnsweredDangerId = ref('')
// Answering a danger can finish the open row, and then the next one opens.
watchEffect(() => {
  if (inbox.current?.key !== lastAnsweredDangerId.value || !(queue.isCurrentGone || inbox.isCurrentGone)) return
  lastAnsweredDangerId.value = ''
  queue.open(queue.nextReportId())
  inbox.pauseKeys()
})
</script>

<template>
  <TodoPage>
    <template #banner><DangerAlarm :selected-ids="activeCaseIds" @answered="lastAnsweredDangerId = $event" /></template>
    <template #tools>
      <ReportFilters />
      <NoAlerts />
      <AutomaticStatus />
      <IncidentsLink />
    </template>
    <template #mark="{ todo }">
      <Tag v-if="refusals.has(todo.key)" tone="late">{{ t.failed }}</Tag>
      <Tag v-if="cityUrgencies.get(todo.key)" tone="wait">{{ t.cityUrgency(cityUrgencies.get(todo.key)!) }}</Tag>
    </template>
    <template #pane><ReportPane v-if="queue.currentReport" :report="queue.currentReport" /></template>
    <template #notice><DecisionToast /></template>
  </TodoPage>
</template>
