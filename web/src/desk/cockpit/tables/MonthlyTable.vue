<script setup lang="ts">
import { computed } from 'vue'
import type { PeriodCount } from '../../../api/types'
import { figureWords, formatCount } from '../../../district/figures'
import { formatAs } from '../../../time/format'
import { percent } from '../../../words/rate'
import FigureLink from '../FigureLink.vue'
import { figureCasesUrl } from '../links'
import { formatMonth } from '../overview'
import { t } from '../words'

/** Shows each month's reports and completion rate. */
const props = defineProps<{ months: PeriodCount[] }>()
/** Skip the months before the first report. */
const visibleMonths = computed(() => {
  const first = props.months.findIndex(({ reported }) => reported)
  return props.months.slice(Math.max(0, first))
})
const maxReported = computed(() => Math.max(1, ...props.months.map(({ reported }) => reported)))
const caseTableUrl = ({ since, until }: PeriodCount, figure = 'completion') => figureCasesUrl({ figure, since, until })
const formatYearMonth = (day: string) => formatAs(day, { year: 'numeric', month: 'short' })
</script>

<template>
  <table class="table numeric">
    <caption>{{ t.months }}</caption>
    <thead>
      <tr>
        <th scope="col">{{ t.month }}</th>
        <th scope="col" colspan="2" class="wide">{{ figureWords.names.reported }}</th>
        <th scope="col" colspan="2">{{ figureWords.names.completion }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="month in visibleMonths" :key="month.since">
        <th scope="row" :title="formatYearMonth(month.since)">{{ formatMonth(month.since) }}</th>
        <td class="wide"><i :style="{ width: `${(100 * month.reported) / maxReported}%` }" /></td>
        <td>
          <FigureLink
            :value="month.reported"
            :label="`${formatYearMonth(month.since)} ${figureWords.names.reported}`"
            :formula="figureWords.definitions.reported"
            :href="caseTableUrl(month, 'reported')"
          />
        </td>
        <td class="soft of">
          <FigureLink
            v-if="month.headline"
            :value="month.headline"
            :label="`${formatYearMonth(month.since)} ${figureWords.names.completion}`"
            :formula="figureWords.definitions.completion"
            :href="caseTableUrl(month)"
          >
            {{ formatCount(month.headline_closed) }}/{{ formatCount(month.headline) }}
          </FigureLink>
        </td>
        <td>{{ percent(month.headline_closed, month.headline) }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
th,
td {
  white-space: nowrap;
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
