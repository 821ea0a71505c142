<script setup lang="ts">
import type { ResidentNumbers } from '../../api/types'
import type { FilterValues } from './filter'
import { t } from './words'

/** A community's main numbers. Listening to `choose` makes each group a button for its filter. */
defineProps<{ numbers: ResidentNumbers | undefined; onChoose?: (filter: Partial<FilterValues>) => void }>()

const FILTERS: Record<keyof typeof t.numbers, Partial<FilterValues> | null> = {
  people: {},
  households: null,
  under_18: { max_age: 17 },
  from_60: { min_age: 60 },
  from_80: { min_age: 80 },
  from_80_alone: { min_age: 80, needs: ['lives_alone'] },
  hukou_elsewhere: { hukou: 'elsewhere' },
  tenants: { tenure: 'tenant' },
}
</script>

<template>
  <ul>
    <li v-for="(filter, group) in FILTERS" :key="group">
      <component
        :is="onChoose && filter ? 'button' : 'div'"
        class="tile"
        :class="{ button: onChoose && filter }"
        @click="filter && onChoose?.(filter)"
      >
        <b>{{ numbers?.[group] ?? '–' }}</b>
        <span class="soft">{{ t.numbers[group] }}</span>
      </component>
    </li>
  </ul>
</template>

<style scoped>
ul {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: repeat(auto-fit, minmax(4.75rem, 1fr));
}
.tile {
  display: grid;
  align-content: start;
  gap: 0;
  width: 100%;
  height: 100%;
  padding: var(--gap-3) var(--gap-1);
  border: 0;
  border-radius: var(--round);
  background: var(--ground);
  font-weight: 400;
  line-height: 1.3;
  text-align: center;
}
button.tile:hover {
  background: var(--river-pale);
}
b {
  font-size: var(--size-xl);
  font-weight: 650;
}
.button b {
  color: var(--river);
}
</style>
