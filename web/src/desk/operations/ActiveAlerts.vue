<script setup lang="ts">
import type { Operations } from '../../api/types'
import { MINUTE_MS } from '../../time/clock'
import { formatDateTime, formatDuration } from '../../time/format'
import { localized, named } from '../../words/words'
import { t } from './words'

/** Lists the firing alerts, most urgent first, with the affected parts and advice. */
const { state } = defineProps<{ state: Operations }>()
const emit = defineEmits<{ open: [page: string] }>()

/** Say since when an alert has fired. One that was firing when monitoring began may be older. */
function formatSince(since: string): string {
  if (since === state.watched_since) return t.atLeast(formatDateTime(since))
  const ms = Date.parse(state.at) - Date.parse(since)
  return t.since(formatDateTime(since), ms < MINUTE_MS ? '' : formatDuration(ms))
}
</script>

<template>
  <ul class="problems">
    <li v-for="problem in state.problems" :key="problem.alert" class="card" :class="problem.urgency">
      <h3>
        <span class="urgency">{{ t.urgencies[problem.urgency] }}</span>
        {{ localized(problem.title) }}
      </h3>
      <ul class="affected">
        <li v-for="part in problem.affected" :key="part.code">
          <strong v-if="part.code">{{ named(state.names, part.code) }}</strong>
          <span>{{ formatSince(part.since) }}</span>
          <span v-if="localized(part.figure)">{{ localized(part.figure) }}</span>
        </li>
      </ul>
      <p>
        <strong>{{ t.whatToDo }}</strong>
        {{ localized(problem.advice) }}
      </p>
      <button
        type="button"
        class="button"
        :aria-label="t.runbookOf(localized(problem.title))"
        @click="emit('open', problem.page)"
      >
        {{ t.runbook }}
      </button>
    </li>
  </ul>
</template>

<style scoped>
.problems:empty {
  display: none;
}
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
