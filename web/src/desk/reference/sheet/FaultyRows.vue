<script setup lang="ts">
import type { ReferenceJobView } from '../../../api/types'
import { t } from './words'

/** Lists the faults of a refused file, and says how many more there are. */
defineProps<{ job: ReferenceJobView }>()
</script>

<template>
  <ul>
    <li v-for="(fault, index) in [job.refusal, ...(job.more_refusals ?? [])]" :key="index">{{ fault?.detail }}</li>
    <li v-if="job.unlisted_refusals">{{ t.moreFaults(job.unlisted_refusals) }}</li>
    <li v-if="job.unchecked">{{ t.unchecked }}</li>
  </ul>
</template>

<style scoped>
li {
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
</style>
