<script setup lang="ts">
import type { Overview } from '../../api/types'
import { nameOfCode } from '../../district/names'
import FigureLink from './FigureLink.vue'
import { currentCasesUrl } from './links'
import { t } from './words'

/** The grids with open cases, in the order of their codes: a grid has one worker, so grids are never ranked. */
defineProps<{ overview: Overview }>()
</script>

<template>
  <table>
    <thead><tr><th scope="col">{{ t.grid }}</th><th scope="col">{{ t.open }}</th><th scope="col">{{ t.late }}</th></tr></thead>
    <tbody>
      <tr v-for="{ group, open, late } in overview.grids" :key="group">
        <th scope="row">{{ nameOfCode(group) }}</th>
        <td><FigureLink :value="open" :label="`${nameOfCode(group)} ${t.open}`" :formula="t.formulas.open" :href="currentCasesUrl({ grid: group })" /></td>
        <td :class="{ late }"><FigureLink v-if="late" :value="late" :label="`${nameOfCode(group)} ${t.late}`" :formula="t.formulas.late" :href="currentCasesUrl({ grid: group, due: 'late' })" /></td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table {
  width: 100%;
  border-collapse: collapse;
  font-variant-numeric: tabular-nums;
}
th,
td {
  padding: var(--gap-1) 0 var(--gap-1) var(--gap-3);
  border-top: 1px solid var(--line);
  font-weight: 400;
  text-align: right;
}
th:first-child {
  padding-left: 0;
  text-align: left;
}
thead th {
  position: sticky;
  top: 0;
  border: 0;
  background: var(--paper);
  color: var(--ink-soft);
  font-size: var(--size-s);
}
.late {
  color: var(--seal);
  font-weight: 650;
}
</style>
