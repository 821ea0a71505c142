<script setup lang="ts">
import { computed } from 'vue'
import { entries } from '../outbox/outbox'
import { since } from '../words/time'
import { bilingual } from '../words/words'
import Row from './Row.vue'

/** The order that was last completed on this phone: it has left the list, so this says that its result has arrived. */
const t = bilingual(
  { arrived: '办理结果已送达', check: '接下来由网格员到现场核查', lead: '接下来由主办部门办结' },
  { arrived: 'Your result has arrived', check: 'A grid worker checks it next', lead: 'The lead completes it next' },
)

const SHOWN_MS = 12 * 3_600_000
const last = computed(() =>
  entries.value.find(
    ({ kind, state, keptAt }) => kind === 'complete' && state === 'arrived' && Date.now() - keptAt < SHOWN_MS,
  ),
)
const pageOf = (path: string) => /\/orders\/[^/]+/.exec(path)?.[0]
</script>

<template>
  <ul v-if="last">
    <Row :href="pageOf(last.path)" :step="4" :title="last.title" :note="`${t.arrived} · ${since(last.keptAt)}`" :state="last.path.endsWith('/parts') ? t.lead : t.check" />
  </ul>
</template>

<style scoped>
ul {
  margin-top: var(--gap-4);
}
</style>
