<script setup lang="ts">
import { computed } from 'vue'
import { api } from '../../api/client'
import { useSearch } from '../../api/search'
import type { HistoricalCase } from '../../api/types'
import { t } from '../../case/tickets/words'
import { hasRole } from '../../session/session'

/** The cases of a previous system that a search finds; nothing is shown without any, unless there is a `nothing` to say. */
const props = defineProps<{ search: string; nothing?: string }>()
const READERS = ['dispatcher', 'archivist', 'inspector', 'hotline', 'clerk', 'committee']
const PAUSE_MS = 300
const { answer: found, fault } = useSearch(
  () => (READERS.some(hasRole) ? props.search : ''),
  q => api.post('/history/search', { q }),
  PAUSE_MS,
)
const noteOf = (each: HistoricalCase): string =>
  [
    each.number,
    each.reported_on,
    each.address,
    each.category,
    each.department,
    each.closed_on && t.closedOn(each.closed_on),
    each.confidential && t.confidential,
  ]
    .filter(Boolean)
    .join(' · ')
defineExpose({ hasFound: computed(() => !!found.value?.items.length) })
</script>

<template>
  <section v-if="found?.items.length" class="historical">
    <h3>{{ t.fromBefore }}</h3>
    <ul>
      <li v-for="each in found.items" :key="each.number">
        <p>{{ each.text }}</p>
        <p v-if="each.result">{{ t.result(each.result) }}</p>
        <p class="soft">{{ noteOf(each) }}</p>
      </li>
    </ul>
  </section>
  <p v-else-if="nothing && (found || fault)" class="soft" role="status">{{ fault || nothing }}</p>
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
