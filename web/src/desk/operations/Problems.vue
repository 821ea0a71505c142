<script setup lang="ts">
import { localized } from '../../words/words'
import { MINUTE_MS } from '../../time/clock'
import type { Operations } from '../../api/types'
import { formatDateTime, formatDuration } from '../../time/format'
import { named } from '../../words/words'
import { t } from './words'

/** What is wrong, the most urgent first: which part, since when, and what to do. */
const { state } = defineProps<{ state: Operations }>()
const emit = defineEmits<{ open: [page: string] }>()

function lasting(since: string): string {
  if (since === state.watched_since) return t.atLeast(formatDateTime(since))
  const ms = Date.parse(state.at) - Date.parse(since)
  return t.since(formatDateTime(since), ms < MINUTE_MS ? '' : formatDuration(ms))
}
</script>

<template>
  <ul class="problems">
    <li v-for="each in state.problems" :key="each.alert" class="card" :class="each.urgency">
      <h3><span class="urgency">{{ t.urgencies[each.urgency] }}</span>{{ localized(each.title) }}</h3>
      <ul class="affected">
        <li v-for="one in each.affected" :key="one.code">
          <strong v-if="one.code">{{ named(state.names, one.code) }}</strong>
          <span>{{ lasting(one.since) }}</span>
          <span v-if="localized(one.figure)">{{ localized(one.figure) }}</span>
        </li>
      </ul>
      <p><strong>{{ t.whatToDo }}</strong> {{ localized(each.advice) }}</p>
      <button type="button" class="button" :aria-label="t.runbookOf(localized(each.title))" @click="emit('open', each.page)">{{ t.runbook }}</button>
    </li>
  </ul>
</template>

<style scoped>
.problems {
  display: grid;
  gap: var(--gap-3);
}
.card {
  gap: var(--gap-3);
  border-left: 4px solid var(--lantern);
  justify-items: start;
}
.urgent {
  border-left-color: var(--seal);
}
.early {
  border-left-color: var(--edge);
}
h3 {
  font-size: var(--size-l);
}
.urgency {
  display: inline-block;
  margin-right: var(--gap-2);
  padding: 0.125rem 0.5rem;
  border-radius: 1rem;
  background: var(--lantern-pale);
  color: var(--lantern);
  font-size: var(--size-s);
  vertical-align: 0.1em;
}
.urgent .urgency {
  background: var(--seal-pale);
  color: var(--seal);
}
.early .urgency {
  background: var(--sunk);
  color: var(--ink-soft);
}
.affected {
  display: grid;
  gap: var(--gap-1);
}
.affected li {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--gap-3);
}
p {
  max-width: 46rem;
  line-height: 1.6;
}
</style>
