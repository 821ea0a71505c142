<script setup lang="ts">
import type { GroupCount } from '../../../api/types'
import { figureWords } from '../../../district/figures'
import { nameRow, splitByLevel } from '../../../district/figures/rows'
import FigureLink from '../FigureLink.vue'
import { currentCasesUrl } from '../links'
import { t } from '../words'

/** The places or departments with open cases, in the order of their codes. Only the bulletin ranks units. */
defineProps<{ tier: 'community' | 'grid' | 'department'; counts: GroupCount[] }>()
</script>

<template>
  <table class="table numeric">
    <thead>
      <tr>
        <th scope="col">{{ tier === 'department' ? t.unit : t.tiers[tier] }}</th>
        <th scope="col">{{ figureWords.names.open }}</th>
        <th scope="col">{{ figureWords.names.late }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="{ group, open, late } in splitByLevel(counts, tier).flat()" :key="group">
        <th scope="row">{{ nameRow(group, tier) }}</th>
        <td>
          <FigureLink
            :value="open"
            :label="`${nameRow(group, tier)} ${figureWords.names.open}`"
            :formula="figureWords.definitions.open"
            :href="currentCasesUrl({ [tier]: group })"
          />
        </td>
        <td :class="{ late }">
          <FigureLink
            v-if="late"
            :value="late"
            :label="`${nameRow(group, tier)} ${figureWords.names.late}`"
            :formula="figureWords.definitions.late"
            :href="currentCasesUrl({ [tier]: group, due: 'late' })"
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
