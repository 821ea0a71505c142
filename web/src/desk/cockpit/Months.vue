<script setup lang="ts">
import { formatAs } from '../../time/format'
import { computed } from 'vue'
import type { PeriodCount } from '../../api/types'
import { percent } from '../../words/rate'
import { casesOf } from './details'
import Figure from './Figure.vue'
import { number } from './overview'
import { t } from './words'

/** What was reported in each month, as a table with a bar in each row, and how much of it is closed by now. */
const props = defineProps<{ months: PeriodCount[] }>()
/** The months before the system began have nothing to say. */
const shown = computed(() =>
  props.months.slice(
    Math.max(
      0,
      props.months.findIndex(({ reported }) => reported),
    ),
  ),
)
const most = computed(() => Math.max(1, ...props.months.map(({ reported }) => reported)))
const behind = ({ since, until }: PeriodCount, figure = 'completion') => casesOf({ figure, since, until })
const formatMonth = (day: string) => formatAs(day, { month: 'short' })
const formatYearMonth = (day: string) => formatAs(day, { year: 'numeric', month: 'short' })
</script>

<template>
  <table>
    <caption>{{ t.months }}</caption>
    <thead><tr><th scope="col">{{ t.month }}</th><th scope="col" colspan="2" class="wide">{{ t.reported }}</th><th scope="col" colspan="2">{{ t.completion }}</th></tr></thead>
    <tbody>
      <tr v-for="each in shown" :key="each.since">
        <th scope="row" :title="formatYearMonth(each.since)">{{ formatMonth(each.since) }}</th>
        <td class="wide"><i :style="{ width: `${(100 * each.reported) / most}%` }" /></td>
        <td><Figure :value="each.reported" :of="`${formatYearMonth(each.since)} ${t.reported}`" :formula="t.formulas.reported" :path="behind(each, 'reported')" /></td>
        <td class="soft of"><Figure v-if="each.headline" :value="each.headline" :of="`${formatYearMonth(each.since)} ${t.completion}`" :formula="t.formulas.completion" :path="behind(each)">{{ number(each.headline_closed) }}/{{ number(each.headline) }}</Figure></td>
        <td>{{ percent(each.headline_closed, each.headline) }}</td>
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
caption {
  padding-bottom: var(--gap-2);
  font-size: var(--size-l);
  font-weight: 650;
  text-align: left;
}
th,
td {
  padding: var(--gap-1) 0 var(--gap-1) 0.75em;
  text-align: right;
  white-space: nowrap;
}
th:first-child {
  padding-left: 0;
  text-align: left;
}
th {
  color: var(--ink-soft);
  font-size: var(--size-s);
  font-weight: 400;
}
.wide {
  width: 40%;
  text-align: left;
}
i {
  display: block;
  min-width: 2px;
  height: 0.75em;
  border-radius: 2px;
  background: var(--river);
}
</style>
