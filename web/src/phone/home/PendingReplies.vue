<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { useListQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { CaseSummary } from '../../api/types'

// The user's reports that need an answer, a paper or a rating.

const PendingRows = defineAsyncComponent(() => import('./PendingRows.vue'))

const MAX_CASES = 100
/** Only an application waits for its reporter without a question. */
const lacksPapers = (each: CaseSummary) => each.mine && each.state === 'awaiting_reporter' && !each.asks_you
const casesQuery = useListQuery(url('/cases', { mine: true }), MAX_CASES)
const pendingCases = computed(
  () =>
    casesQuery.data.value?.items.filter(
      each => each.asks_you || each.asks_if_fixed || lacksPapers(each) || (each.mine && each.state === 'checked'),
    ) ?? [],
)
</script>

<template>
  <PendingRows v-if="pendingCases.length" :cases="pendingCases" :lacks-papers="lacksPapers" />
</template>
