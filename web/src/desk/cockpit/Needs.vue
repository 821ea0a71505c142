<script setup lang="ts">
import { computed } from 'vue'
import type { Overview } from '../../api/types'
import { casesNow } from './details'
import Figure from './Figure.vue'
import { holdersOf } from './holders'
import { t } from './words'

/** What is late and what will be late today, and who has to act. */
const props = defineProps<{ overview: Overview; late: number; today: number; most: number }>()
const needs = computed(() =>
  (['late', 'today'] as const).map(due => ({
    due,
    cases: props[due],
    holders: holdersOf(props.overview, due).slice(0, props.most),
  })),
)
</script>

<template>
  <section class="needs">
    <div v-for="{ due, cases, holders } in needs" :key="due" :class="[due, { none: !cases }]">
      <h2>{{ t[due] }}</h2>
      <p class="count"><Figure :value="cases" :of="t[due]" :formula="t.formulas[due]" :path="casesNow({ due })" /></p>
      <ul>
        <li v-for="each in holders" :key="each.name"><span>{{ each.name }}</span><Figure :value="each.cases" :of="`${each.name} ${t[due]}`" :formula="t.formulas[due]" :path="each.path" /></li>
      </ul>
    </div>
  </section>
</template>

<style scoped>
.needs {
  display: grid;
  align-content: start;
  gap: var(--gap-6);
  grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
}
h2 {
  font-size: var(--size-l);
}
.count {
  color: var(--seal);
  font-size: var(--size-xxl);
  font-weight: 650;
  letter-spacing: -0.02em;
  line-height: 1.1;
}
.today .count {
  color: var(--lantern);
}
.none .count {
  color: var(--river);
}
li {
  display: flex;
  justify-content: space-between;
  gap: var(--gap-3);
  color: var(--ink-soft);
  font-size: var(--size-s);
  font-variant-numeric: tabular-nums;
}
li > span:first-child {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
</style>
