<script setup lang="ts">
import { computed } from 'vue'
import type { Overview } from '../../api/types'
import FigureLink from './FigureLink.vue'
import { countByHolder } from './holders'
import { currentCasesUrl } from './links'
import { t } from './words'

/** Counts the cases that are overdue or due today, by who has to act. `late` and `today` are the totals. */
const props = defineProps<{ overview: Overview; late: number; today: number; maxHolders: number }>()
const sections = computed(() =>
  (['late', 'today'] as const).map(due => ({
    due,
    cases: props[due],
    holders: countByHolder(props.overview, due).slice(0, props.maxHolders),
  })),
)
</script>

<template>
  <section class="needs">
    <div v-for="{ due, cases, holders } in sections" :key="due" :class="[due, { none: !cases }]">
      <h2>{{ t[due] }}</h2>
      <p class="count">
        <FigureLink :value="cases" :label="t[due]" :formula="t.formulas[due]" :href="currentCasesUrl({ due })" />
      </p>
      <ul>
        <li v-for="holder in holders" :key="holder.name">
          <span>{{ holder.name }}</span>
          <FigureLink
            :value="holder.cases"
            :label="`${holder.name} ${t[due]}`"
            :formula="t.formulas[due]"
            :href="holder.path"
          />
        </li>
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
