<script setup lang="ts">
import { MessageSquare } from '@lucide/vue'
import { api } from '../../api/client'
import { useCustomQuery } from '../../api/query'
import { t } from '../../case/calls/words'
import { caseTitle } from '../../district/caseTitle'
import { formatDate } from '../../time/format'
import ItemRow from '../../ui/ItemRow.vue'
import Listing from '../../ui/Listing.vue'
import { describeProgress } from './progress'

/** The cases of the caller with a phone number, which is never stored or sent in a URL. */
const props = defineProps<{ search: string; emptyText: string }>()
const MAX_RESULTS = 50
const callsQuery = useCustomQuery(() => `calls ${props.search}`, {
  ask: () => api.post('/calls/search', { q: props.search, related: true }),
})
</script>

<template>
  <Listing :query="callsQuery" :empty="!!emptyText && !callsQuery.data.value?.items.length" :empty-text="emptyText">
    <ul>
      <li v-for="call in callsQuery.data.value?.items" :key="call.case_id">
        <ItemRow
          :icon="MessageSquare"
          :to="`/cases/${call.case_id}`"
          :title="caseTitle(call.excerpt, call)"
          :facts="[formatDate(call.reported_at), call.number]"
        />
        <p class="soft">{{ describeProgress(call, callsQuery.data.value?.names ?? {}) }}</p>
      </li>
    </ul>
    <p v-if="callsQuery.data.value?.items.length === MAX_RESULTS" class="soft">{{ t.onlySome(MAX_RESULTS) }}</p>
  </Listing>
</template>

<style scoped>
li {
  margin: 0 calc(-1 * var(--gap-3));
}
/* The progress is read out to the caller, so it wraps below the title and is never cut. */
li p {
  margin: calc(-1 * var(--gap-1)) var(--gap-3) var(--gap-2) 3.5rem;
}
</style>
