<script setup lang="ts">
import { api } from '../../api/client'
import { useSearch } from '../../api/search'
import { t } from '../../case/tickets/words'
import { hasRole } from '../../session/session'
import HistoricalRecord from './HistoricalRecord.vue'

/** Search results among the cases imported from a previous system. */
const props = defineProps<{ search: string; withoutPrivate?: boolean | undefined }>()
const READER_ROLES = ['dispatcher', 'archivist', 'inspector', 'clerk', 'committee']
const { data: results } = useSearch(
  () => (READER_ROLES.some(hasRole) ? props.search : ''),
  q => api.post('/history/search', { q, ...(props.withoutPrivate && { without_private: true }) }),
)
</script>

<template>
  <section v-if="results?.items.length" class="historical">
    <h3>{{ t.fromBefore }}</h3>
    <ul>
      <li v-for="record in results.items" :key="record.number"><HistoricalRecord :record="record" /></li>
    </ul>
  </section>
</template>

<style scoped>
li {
  padding: var(--gap-2) 0;
  overflow-wrap: anywhere;
}
li + li {
  border-top: 1px solid var(--hair);
}
</style>
