<script setup lang="ts">
import { computed } from 'vue'
import type { PeriodReview, ReviewedGroup } from '../../api/types'
import { figureWords, formatFraction, formatRate, isComparable } from '../../district/figures'
import { nameRow } from '../../district/figures/rows'
import { DISTRICT, groupFigures, groupsInScope, isWidespread, MIN_CASES, type Rate, type SCOPES } from './changes'
import { REST, restOfReview } from './rest'
import { figureCasesUrl, type Reviews } from './review'
import { t } from './words'

/** The categories, communities or departments of a period, beside the period before and a year earlier. */
const props = defineProps<{ reviews: Reviews; scope: (typeof SCOPES)[number]; measure: 'reported' | Rate }>()

const periods = computed(() => {
  const { shown, before, lastYear } = props.reviews
  return isComparable(props.measure) ? [shown, before, lastYear] : [shown]
})
const groups = computed(() => groupsInScope(props.scope, props.reviews.shown, ...periods.value))
/** Only departments have a rate of returned orders. */
const hasMeasure = computed(() => props.measure !== 'returns' || props.scope === 'department')

function buildCell(review: PeriodReview | null, group: Pick<ReviewedGroup, 'scope' | 'group'>) {
  if (!review?.groups.length) return { text: '—', counts: '', cases: 0 }
  const figures = group.group === REST ? restOfReview(review, props.scope) : groupFigures(review, group)
  const href = figureCasesUrl(review, figures, props.measure)
  if (props.measure === 'reported') {
    const counts = isWidespread(figures) ? t.householdCount(figures.households!) : ''
    return { text: String(figures.reported), counts, href, cases: figures.reported }
  }
  const share = figures[props.measure]
  const cases = share?.denominator ?? 0
  return { text: formatRate(share), counts: formatFraction(share), href, cases, hasFewCases: cases < MIN_CASES }
}
const buildRow = (name: string, group: Pick<ReviewedGroup, 'scope' | 'group'>) => ({
  name,
  group: group.group,
  cells: periods.value.map(review => buildCell(review, group)),
})
const rows = computed(() => {
  const listed = groups.value.map(each => buildRow(nameRow(each.group, props.scope), each))
  if (props.measure === 'returns') return listed
  const rest = buildRow(figureWords.rest[props.scope], { scope: props.scope, group: REST })
  const hasRest = rest.cells.some(({ cases }) => cases)
  return [...listed, ...(hasRest ? [rest] : []), buildRow(figureWords.district, DISTRICT)]
})
const note = computed(() => {
  if (props.scope === 'department' && props.measure === 'on_time') return t.countedTwice
  return rows.value.some(({ group }) => group === REST) ? t.restHow[props.scope] : ''
})
</script>

<template>
  <div v-if="hasMeasure && groups.length">
    <table class="table numeric">
      <thead>
        <tr>
          <th scope="col">{{ t.scopes[scope] }}</th>
          <th v-for="heading in t.periods.slice(0, periods.length)" :key="heading" scope="col">{{ heading }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ name, group, cells } in rows" :key="group" :class="{ 'report-total': group === DISTRICT.group }">
          <th scope="row">{{ name }}</th>
          <td v-for="(cell, column) in cells" :key="column">
            <a class="figure-link" :href="cell.href" :class="{ few: cell.hasFewCases }">
              {{ cell.text }}
              <small v-if="cell.counts">{{ cell.counts }}</small>
            </a>
          </td>
        </tr>
      </tbody>
    </table>
    <p v-if="note" class="soft report-note">{{ note }}</p>
  </div>
</template>

<style scoped>
thead th {
  white-space: nowrap;
}
th:first-child {
  overflow-wrap: anywhere;
}
td:nth-child(2) {
  font-weight: 650;
}
small,
.few {
  color: var(--ink-soft);
  font-weight: 400;
}
small {
  display: block;
}
@media print {
  div {
    margin-bottom: 5mm;
  }
  td {
    width: 20%;
  }
  small {
    display: inline;
    margin-left: 0.5em;
  }
  a {
    min-height: 0;
  }
}
</style>
