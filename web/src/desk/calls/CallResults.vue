<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { api } from '../../api/client'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { CaseSummary } from '../../api/types'
import { t } from '../../case/calls/words'
import { caseTitle } from '../../district/caseTitle'
import { isPast } from '../../time/clock'
import { formatDateTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import ListRow from '../../ui/ListRow.vue'
import { named } from '../../words/words'
import { describeProgress } from './progress'

/** Calls that match a search, or else the latest. The search text is never stored or sent in a URL. */
const props = defineProps<{ search: string; emptyText: string }>()
const HighlightedTitle = defineAsyncComponent(() => import('../cases/HighlightedTitle.vue'))
const LATEST_COUNT = 20
const MAX_RESULTS = 50
const callsQuery = useQuery(() => url('/cases', { q: props.search || null, limit: LATEST_COUNT }), {
  ask: latest => (props.search ? api.post('/calls/search', { q: props.search, related: true }) : api.get(latest)),
  isPrivate: true,
})

const describeCall = ({ number, reported_at: at, address, grid }: CaseSummary) =>
  [number, formatDateTime(at), address || named(callsQuery.data.value?.names, grid)].join(' · ')
</script>

<template>
  <Listing :query="callsQuery" :empty="!!emptyText && !callsQuery.data.value?.items.length" :empty-text="emptyText">
    <ul class="stack">
      <ListRow
        v-for="call in callsQuery.data.value?.items"
        :key="call.case_id"
        :href="`/cases/${call.case_id}`"
        :title="caseTitle(call.excerpt, call)"
        :note="describeCall(call)"
        :state="describeProgress(call, callsQuery.data.value?.names)"
        :tone="isPast(call.due_at) ? 'late' : 'done'"
      >
        <template v-if="search" #title><HighlightedTitle :found="call" /></template>
      </ListRow>
    </ul>
    <p v-if="callsQuery.data.value?.items.length === MAX_RESULTS" class="soft">{{ t.onlySome(MAX_RESULTS) }}</p>
    <slot v-if="callsQuery.data.value?.items.length === 0" name="empty" />
  </Listing>
</template>
