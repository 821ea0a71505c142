<script setup lang="ts">
import { computed } from 'vue'
import type { Overview } from '../../api/types'
import { isOffered, places } from '../../session/session'
import { percent } from '../../words/rate'
import FigureLink from './FigureLink.vue'
import { describeCounts, useCounts } from './grids'
import { currentCasesUrl } from './links'
import { shortName } from './overview'
import { t } from './words'

/**
 * One tile per grid: shading shows open cases, and a number overdue ones.
 * The order is fixed, because ranking grids would rank their individual workers.
 */
const props = defineProps<{ overview: Overview; communities: string[] }>()
const { getCounts, getShade } = useCounts(() => props.overview.grids)
const rows = computed(() =>
  props.communities.map(community => {
    const grids = places.value
      .filter(each => each.tier === 'grid' && each.parent === community && isOffered(each))
      .map(({ code }) => getCounts(code))
    const rate = props.overview.completion.find(({ group }) => group === community)
    return { community, grids, rate }
  }),
)
</script>

<template>
  <p class="head" aria-hidden="true">{{ t.completion }}</p>
  <ul class="rows">
    <li v-for="{ community, grids, rate } in rows" :key="community">
      <h3>{{ shortName(community) }}</h3>
      <ul class="tiles">
        <li
          v-for="grid in grids"
          :key="grid.group"
          :data-tone="getShade(grid)"
          :class="{ late: grid.late }"
          :title="describeCounts(grid)"
        >
          <FigureLink
            :value="grid.open"
            :label="describeCounts(grid)"
            :formula="t.formulas.open"
            :href="currentCasesUrl({ grid: grid.group })"
          >
            <b v-if="grid.late">{{ grid.late }}</b>
            <span v-else />
          </FigureLink>
        </li>
      </ul>
      <p class="rate">
        <template v-if="rate?.denominator">
          <span class="unseen">{{ t.completion }}</span>
          <span>{{ rate.numerator }}/{{ rate.denominator }}</span>
          <strong>{{ percent(rate.numerator, rate.denominator) }}</strong>
        </template>
      </p>
    </li>
  </ul>
</template>

<style scoped>
.head {
  margin-top: -1.5em;
  color: var(--ink-soft);
  font-size: var(--size-s);
  text-align: right;
}
.rows {
  display: grid;
  gap: var(--gap-2);
}
.rows > li {
  display: grid;
  align-items: center;
  gap: var(--gap-1) var(--gap-4);
  grid-template-columns: minmax(0, 1fr) auto;
}
.tiles {
  order: 1;
  grid-column: 1 / -1;
}
@media (min-width: 60rem) {
  .rows > li {
    grid-template-columns: 4.5em minmax(0, 1fr) auto;
  }
  .rows > li > .tiles {
    order: 0;
    grid-column: auto;
  }
}
h3 {
  margin: 0;
  overflow: hidden;
  font-size: var(--size-m);
  font-weight: 550;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.tiles {
  display: grid;
  gap: 3px;
  grid-template-columns: repeat(10, minmax(0, 1fr));
}
.tiles li {
  display: grid;
  height: 2em;
  border-radius: 4px;
  background: var(--sunk);
  font-size: var(--size-m);
  font-weight: 700;
}
.tiles li :deep(> *) {
  width: 100%;
  min-width: 0;
  text-align: center;
  place-self: center;
}
.tiles li :deep(a) {
  height: 100%;
}
.tiles [data-tone='1'] {
  background: var(--tile-1);
}
.tiles [data-tone='2'] {
  background: var(--tile-2);
}
.tiles [data-tone='3'] {
  background: var(--tile-3);
}
.tiles [data-tone='4'] {
  background: var(--tile-4);
}
.tiles .late {
  border: 2px solid var(--seal);
}
b {
  padding: 0 0.25em;
  border-radius: 1em;
  background: var(--seal-pale);
  color: var(--seal);
}
.rate {
  color: var(--ink-soft);
  font-size: var(--size-s);
  font-variant-numeric: tabular-nums;
  text-align: right;
}
.rate strong {
  display: inline-block;
  min-width: 4.25em;
  color: var(--ink);
  font-size: var(--size-m);
}
</style>
