<script setup lang="ts">
import { computed } from 'vue'
import { api } from '../../api/client'
import { useSearch } from '../../api/search'
import type { HistoricalCase } from '../../api/types'
import { t } from '../../case/tickets/words'
import { hasRole } from '../../session/session'

/** Search results among the cases imported from a previous system. */
const props = defineProps<{ search: string; emptyText?: string }>()
const READER_ROLES = ['dispatcher', 'archivist', 'inspector', 'hotline', 'clerk', 'committee']
const DEBOUNCE_MS = 300
const { data: results, error } = useSearch(
  () => (READER_ROLES.some(hasRole) ? props.search : ''),
  q => api.post('/history/search', { q }),
  DEBOUNCE_MS,
)
const describeCase = (record: HistoricalCase): string =>
  [
    record.number,
    record.reported_on,
    record.address,
    record.category,
    record.department,
    record.closed_on && t.closedOn(record.closed_on),
    record.confidential && t.confidential,
  ]
    .filter(Boolean)
    .join(' · ')
defineExpose({ hasFound: computed(() => !!results.value?.items.length) })
</script>

<template>
  <section v-if="results?.items.length" class="historical">
    <h3>{{ t.fromBefore }}</h3>
    <ul>
      <li v-for="record in results.items" :key="record.number">
        <p>{{ record.text }}</p>
        <p v-if="record.result">{{ t.result(record.result) }}</p>
        <p class="soft">{{ describeCase(record) }}</p>
      </li>
    </ul>
  </section>
  <p v-else-if="emptyText && (results || error)" class="soft" role="status">{{ error || emptyText }}</p>
</template>

<style scoped>
.historical {
  margin-top: var(--gap-6);
}
li {
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}
</style>
