<script setup lang="ts">
import { ArrowDown, ArrowUp } from '@lucide/vue'
import { figureWords } from '../../district/figures'
import Listing from '../../ui/Listing.vue'
import type { Ranges } from './periods'
import { readResults } from './results'
import { t } from './words'

/** A period's results with their counts and their change. They are loaded again when `revision` changes. */
const props = defineProps<{ ranges: Ranges; revision: string }>()
const { results, failed } = readResults(
  () => props.ranges,
  () => props.revision,
)
</script>

<template>
  <section class="period-results" :aria-label="t.results">
    <Listing v-if="failed" :query="failed" :empty="false" empty-text="" />
    <div class="tiles">
      <a
        v-for="{ figure, value, unit, counts, before, change, trend, href } in results"
        :key="figure"
        class="tile"
        :data-figure="figure"
        :href="href"
        :title="figureWords.definitions[figure]"
      >
        <div class="line name">
          <h2>{{ figureWords.names[figure] }}</h2>
          <span v-if="before" class="soft">{{ t.before(before) }}</span>
        </div>
        <p class="line">
          <strong>
            <span class="value">{{ value }}</span>
            <small>{{ unit }}</small>
          </strong>
          <span class="change soft" :class="{ rose: trend > 0 }">
            <component :is="trend > 0 ? ArrowUp : ArrowDown" v-if="trend" />
            {{ change }}
          </span>
        </p>
        <p class="counts soft">{{ counts }}</p>
      </a>
    </div>
  </section>
</template>

<style scoped>
.tiles {
  display: grid;
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--rounder);
  background: var(--hair);
  gap: 1px;
  grid-template-columns: repeat(2, minmax(0, 1fr));
}
.tile {
  padding: var(--tile-pad, var(--gap-3));
  background: var(--paper);
  color: inherit;
  text-decoration: none;
  outline-offset: -3px;
}
.tile:hover {
  background: var(--ground);
}
.line {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--gap-3);
}
.name {
  justify-content: space-between;
}
h2 {
  font-size: var(--size-m);
  font-weight: 600;
}
strong {
  font-size: var(--size-xxl);
  font-variant-numeric: tabular-nums;
  font-weight: 700;
  letter-spacing: -0.02em;
  line-height: 1.25;
  white-space: nowrap;
}
small {
  margin-left: 0.1em;
  font-size: var(--size-l);
}
.change svg {
  width: 1em;
  height: 1em;
  vertical-align: -0.125em;
}
.change.rose {
  color: var(--river);
}
.counts {
  min-height: 1.5em;
}
@media (max-width: 30rem) {
  .line {
    display: grid;
  }
}
@media print, (min-width: 60rem) {
  .tiles {
    grid-template-columns: repeat(4, minmax(0, 1fr));
  }
}
</style>
