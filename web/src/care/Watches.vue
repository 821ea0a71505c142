<script setup lang="ts">
import { watch } from 'vue'
import { Unreachable } from '../api/call'
import { loadCopy } from '../api/copies'
import { useQuery } from '../api/query'
import { url, type Query } from '../api/routes'
import type { Watches } from '../api/types'
import EndedWatch from './EndedWatch.vue'
import WatchCard from './WatchCard.vue'

/** Lists the user's neighbour watches, or those of a household or case. The slot is the empty state. */
const props = defineProps<{ filter?: Query<'/watches'> }>()
const { data, at, error, refresh } = useQuery(() => url('/watches', props.filter ?? {}), { stored: !props.filter })

// A watch's case has no street address. Offline, take it from the watches cached on the worker's phone.
watch(error, async error => {
  const caseId = props.filter?.case_id
  const copy = caseId && error instanceof Unreachable && (await loadCopy<Watches>('/watches'))
  if (copy) data.value ??= { items: copy.answer.items.filter(each => each.case_id === caseId) }
})
</script>

<template>
  <ul v-if="data?.items.length || data?.ended?.length" class="stack">
    <WatchCard
      v-for="agreement in data.items"
      :key="agreement.commitment_id"
      :agreement="agreement"
      :asked-at="at"
      :case-id="filter?.case_id"
      @changed="refresh"
    />
    <EndedWatch v-for="each in data.ended" :key="each.commitment_id" :agreement="each" />
  </ul>
  <slot v-else-if="data" />
</template>

<style scoped>
ul {
  margin-block: var(--gap-3);
}
</style>
