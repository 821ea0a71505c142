<script setup lang="ts">
import { caseTableUrl, type PartialFilters } from '../cases/address'
import { daysOf } from './figures'
import type { DateRange } from './period'

/** A number that links to the cases behind it: the period's valid cases, unless `filters` name another figure. */
defineProps<{ days: DateRange; filters?: PartialFilters }>()
</script>

<template>
  <a :href="caseTableUrl({ figure: 'reported', ...daysOf(days), ...filters })"><slot /></a>
</template>

<style scoped>
a {
  display: inline-block;
  min-width: 1.5rem;
  min-height: 1.5rem;
  color: inherit;
  font-variant-numeric: tabular-nums;
  text-decoration: none;
}
a:hover {
  color: var(--river);
  text-decoration: underline;
}
</style>
