<script setup lang="ts">
import type { DecisionLack } from '../../api/types'
import { t } from './words'

/** Lists a step's unmet requirements, with counts where they apply. */
defineProps<{ lacks: DecisionLack[] }>()
</script>

<template>
  <ul :aria-label="t.lacking">
    <li v-for="{ code, there, needed } in lacks" :key="code">
      <span>{{ t.lacks[code] ?? code }}</span>
      <span v-if="needed != null && there != null"><strong>{{ there }}</strong>/{{ needed }} {{ t.missing(needed - there) }}</span>
    </li>
  </ul>
</template>

<style scoped>
li {
  display: flex;
  justify-content: space-between;
  gap: var(--gap-4);
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
  color: var(--lantern);
  font-weight: 600;
}
strong {
  font-size: var(--size-l);
}
</style>
