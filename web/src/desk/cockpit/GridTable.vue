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
  <table class="table numeric">
    <thead>
      <tr>
        <th scope="col">{{ t.grid }}</th>
        <th scope="col">{{ t.open }}</th>
        <th scope="col">{{ t.late }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="{ group, open, late } in overview.grids" :key="group">
        <th scope="row">{{ nameOfCode(group) }}</th>
        <td>
          <FigureLink
            :value="open"
            :label="`${nameOfCode(group)} ${t.open}`"
            :formula="t.formulas.open"
            :href="currentCasesUrl({ grid: group })"
          />
        </td>
        <td :class="{ late }">
          <FigureLink
            v-if="late"
            :value="late"
            :label="`${nameOfCode(group)} ${t.late}`"
            :formula="t.formulas.late"
            :href="currentCasesUrl({ grid: group, due: 'late' })"
          />
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
thead th {
  position: sticky;
  top: 0;
  background: var(--paper);
}
.late {
  color: var(--seal);
  font-weight: 650;
}
</style>
