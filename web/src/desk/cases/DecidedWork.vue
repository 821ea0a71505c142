<script setup lang="ts">
import { api } from '../../api/client'
import { useSearch } from '../../api/search'
import { account, hasRole } from '../../session/session'
import WorkLine from '../decisions/WorkLine.vue'
import { t } from './words'

/** Search results among work assigned by meetings. Its text is stored with the decision, so the table's search misses it. */
const props = defineProps<{ search: string }>()
const READER_ROLES = ['dispatcher', 'archivist', 'inspector', 'clerk', 'committee']
const { data: results } = useSearch(
  () => (READER_ROLES.some(hasRole) ? props.search : ''),
  q => api.post('/decided-work/search', { q, community: account.value?.community ?? null }),
)
</script>

<template>
  <section v-if="results?.items.length" :aria-label="t.decidedWork">
    <h3>{{ t.decidedWork }}</h3>
    <ul>
      <li v-for="each in results.items" :key="each.case_id"><WorkLine :work="each" /></li>
    </ul>
  </section>
</template>

<style scoped>
li {
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}
</style>
