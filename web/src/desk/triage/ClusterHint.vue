<script setup lang="ts">
import { computed } from 'vue'
import type { TriageItem, TriagePage } from '../../api/types'
import { now } from '../../time/clock'
import { named } from '../../words/words'
import { findLargestCluster } from './clusters'
import { t } from './words'

/** Many reports that may have one cause, such as a burst main: each alone would wait for its turn. */
const props = defineProps<{ items: TriageItem[]; names: TriagePage['names'] }>()
const emit = defineEmits<{ select: [reports: TriageItem[]] }>()

const cluster = computed(() => findLargestCluster(props.items, now()))
</script>

<template>
  <p v-if="cluster" class="crowd">
    {{ t.crowd(named(names, cluster.community), cluster.reports.length, named(names, cluster.category)) }}
    <button type="button" class="button plain" @click="emit('select', cluster.reports)">{{ t.selectCrowd }}</button>
  </p>
</template>

<style scoped>
.crowd {
  padding: var(--gap-2) var(--gap-4);
  border-left: 6px solid var(--lantern);
  background: var(--lantern-pale);
}
.button {
  padding-inline: 0;
}
</style>
