<script setup lang="ts">
import { computed } from 'vue'
import type { TriageItem } from '../../api/types'
import { now } from '../../time/clock'
import { named } from '../../words/words'
import { findLargestCluster } from './clusters'
import { useTriage } from './state'
import { t } from './words'

// Points out many reports that may have one cause, such as a burst main.

const { queue, selection } = useTriage()
const cluster = computed(() => findLargestCluster(queue.reports, now()))

function selectOnly(reports: TriageItem[]) {
  selection.ids.clear()
  for (const report of reports) selection.ids.add(report.case_id)
  queue.open(reports[0]?.case_id)
}
</script>

<template>
  <p v-if="cluster" class="crowd">
    {{ t.crowd(named(queue.names, cluster.community), cluster.reports.length, named(queue.names, cluster.category)) }}
    <button type="button" class="button plain" @click="selectOnly(cluster.reports)">{{ t.selectCrowd }}</button>
  </p>
</template>
