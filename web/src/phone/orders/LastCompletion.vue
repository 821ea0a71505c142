<script setup lang="ts">
import { computed } from 'vue'
import { entries } from '../../outbox/outbox'
import { since } from '../../words/time'
import Row from '../Row.vue'
import { t } from './words'

/** The order that was last completed on this phone: it has left the list, so this says that its result has arrived. */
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
    <Row :href="pageOf(last.path)" :title="last.title" :note="`${t.arrived} · ${since(last.keptAt)}`" :state="last.path.endsWith('/parts') ? t.lead : t.check" />
  </ul>
</template>

<style scoped>
ul {
  margin-top: var(--gap-4);
}
</style>
