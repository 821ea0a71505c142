<script setup lang="ts">
import { computed } from 'vue'
import type { Bulletin, Overview } from '../../../api/types'
import { figureWords, formatCount, formatFraction, formatRate } from '../../../district/figures'
import { countNow } from '../overview'
import { t as cockpit } from '../words'
import { t } from './words'

/** A period's results, and the cases that are open now. */
const props = defineProps<{ bulletin: Bulletin | null; overview: Overview }>()
const RATES = ['on_time', 'resolution', 'overall_satisfaction'] as const

const late = computed(() => countNow(props.overview, 'late'))
const tiles = computed(() => {
  const { results, before } = props.bulletin ?? {}
  return [
    {
      figure: 'reported',
      name: figureWords.names.reported,
      value: results ? formatCount(results.reported) : '—',
      unit: results ? cockpit.caseUnit : '',
      note: results && before ? t.apart(results.reported - before.results.reported) : '',
    },
    ...RATES.map(figure => {
      const fraction = formatFraction(results?.[figure])
      return {
        figure,
        name: figureWords.names[figure],
        value: formatRate(results?.[figure]).replace('%', ''),
        unit: fraction && '%',
        note: fraction && t.counts[figure](fraction),
      }
    }),
    {
      figure: 'open',
      name: t.openNow,
      value: formatCount(countNow(props.overview, 'cases')),
      unit: cockpit.caseUnit,
      note: t.lateOfThem(formatCount(late.value)),
    },
  ]
})
</script>

<template>
  <section class="totals" :aria-label="cockpit.results">
    <div v-for="{ figure, name, value, unit, note } in tiles" :key="figure" :data-figure="figure">
      <h2>{{ name }}</h2>
      <strong>
        <span class="value">{{ value }}</span>
        <small>{{ unit }}</small>
      </strong>
      <p :class="figure === 'open' && late ? 'late' : 'soft'">{{ note }}</p>
    </div>
  </section>
</template>

<style scoped>
.totals {
  display: grid;
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--rounder);
  background: var(--hair);
  gap: 1px;
  grid-template-columns: repeat(auto-fit, minmax(9em, 1fr));
}
div {
  padding: var(--tile-pad, var(--gap-3));
  background: var(--paper);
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
  line-height: 1.15;
  white-space: nowrap;
}
small {
  font-size: var(--size-l);
}
p {
  min-height: 1.3em;
}
.late {
  color: var(--seal);
  font-weight: 600;
}
</style>
