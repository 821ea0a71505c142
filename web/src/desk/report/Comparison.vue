<script setup lang="ts">
import { computed } from 'vue'
import type { PeriodReview, ReviewedGroup } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { groupOf, groupsOf, LEAST_CASES, RATES, type Rate } from './changes'
import { casesBehind, countsOf, rateOf, type Reviews } from './review'
import { t } from './words'

/** The categories, communities or departments of a period, beside the period before and a year earlier. */
const props = defineProps<{ reviews: Reviews; scope: string; measure: 'reported' | Rate }>()

const periods = computed(() => [props.reviews.shown, props.reviews.before, props.reviews.lastYear])
const groups = computed(() => groupsOf(props.scope, props.reviews.shown, props.reviews.before))
const hasMeasure = computed(() => props.measure !== 'returns' || props.scope === 'department')

function cellOf(review: PeriodReview | null, group: ReviewedGroup) {
  if (!review?.groups.length) return { text: '—', counts: '' }
  const found = groupOf(review, group)
  const href = casesBehind(review, found, props.measure)
  const rate = RATES.find(each => each === props.measure)
  if (!rate) return { text: String(found.reported), counts: '', href }
  const share = found[rate]
  return { text: rateOf(share), counts: countsOf(share), href, isFew: (share?.denominator ?? 0) < LEAST_CASES }
}
const rows = computed(() => groups.value.map(each => ({ ...each, cells: periods.value.map(of => cellOf(of, each)) })))
</script>

<template>
  <table v-if="hasMeasure && rows.length">
    <thead><tr><th scope="col">{{ t.scopes[scope] }}</th><th v-for="each in t.periods" :key="each" scope="col">{{ each }}</th></tr></thead>
    <tbody>
      <tr v-for="{ group, cells } in rows" :key="group">
        <th scope="row">{{ nameOfCode(group) }}</th>
        <td v-for="(cell, at) in cells" :key="at"><a :href="cell.href" :class="{ few: cell.isFew }">{{ cell.text }}<small v-if="cell.counts">{{ cell.counts }}</small></a></td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table {
  width: 100%;
  border-collapse: collapse;
  font-variant-numeric: tabular-nums;
}
th,
td {
  padding: var(--gap-1) 0 var(--gap-1) var(--gap-2);
  border-top: 1px solid var(--line);
  font-weight: 400;
  text-align: right;
}
thead th {
  border: 0;
  color: var(--ink-soft);
  font-size: var(--size-s);
  white-space: nowrap;
}
th:first-child {
  padding-left: 0;
  overflow-wrap: anywhere;
  text-align: left;
}
td:nth-child(2) {
  font-weight: 650;
}
tr {
  break-inside: avoid;
}
a {
  display: inline-block;
  min-width: 1.5rem;
  min-height: 1.5rem;
  color: inherit;
  text-decoration: none;
}
a[href]:hover {
  text-decoration: underline;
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
  table {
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
