<script setup lang="ts">
import { computed } from 'vue'
import type { PeriodCount } from '../../api/types'
import { navigate } from '../../router/router'
import FigureLink from './FigureLink.vue'
import { figureCasesUrl } from './links'
import { formatShortDate, formatCount } from './overview'
import { t } from './words'

/** A bar chart of reports per day, with an equivalent table. Each bar links to its cases. */
const props = defineProps<{ days: PeriodCount[] }>()
const maxReported = computed(() => Math.max(1, ...props.days.map(({ reported }) => reported)))
/** Link to a day's cases; with `counts`, only to those in the figure's numerator. */
const caseTableUrl = ({ since, until }: PeriodCount, figure = 'reported', counts?: true) =>
  figureCasesUrl({ figure, since, until, counts })
const tooltip = ({ since, reported }: PeriodCount) => `${formatShortDate(since)} ${t.reported} ${formatCount(reported)}`
const openCases = (day: PeriodCount) => navigate(caseTableUrl(day))
const isWeekend = ({ since }: PeriodCount) => [0, 6].includes(new Date(since).getUTCDay())
</script>

<template>
  <section>
    <h2>{{ t.days }}</h2>
    <div class="columns" aria-hidden="true">
      <div v-for="day in days" :key="day.since" :title="tooltip(day)" @click="openCases(day)">
        <i :class="{ weekend: isWeekend(day) }" :style="{ height: `${(100 * day.reported) / maxReported}%` }" />
      </div>
    </div>
    <p class="ends soft" aria-hidden="true">
      <span>{{ formatShortDate(days[0]!.since) }}</span>
      <span>{{ t.mostInADay(formatCount(maxReported)) }}</span>
      <span>{{ formatShortDate(days[days.length - 1]!.since) }}</span>
    </p>
    <details>
      <summary>{{ t.asTable }}</summary>
      <table class="table numeric">
        <thead>
          <tr>
            <th scope="col">{{ t.day }}</th>
            <th scope="col">{{ t.reported }}</th>
            <th scope="col">{{ t.headline }}</th>
            <th scope="col">{{ t.headlineClosed }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="day in [...days].reverse()" :key="day.since">
            <th scope="row">{{ formatShortDate(day.since) }}</th>
            <td>
              <FigureLink
                :value="day.reported"
                :label="`${formatShortDate(day.since)} ${t.reported}`"
                :formula="t.formulas.reported"
                :href="caseTableUrl(day)"
              />
            </td>
            <td>
              <FigureLink
                :value="day.headline"
                :label="`${formatShortDate(day.since)} ${t.headline}`"
                :formula="t.formulas.completion"
                :href="caseTableUrl(day, 'completion')"
              />
            </td>
            <td>
              <FigureLink
                :value="day.headline_closed"
                :label="`${formatShortDate(day.since)} ${t.headlineClosed}`"
                :formula="t.formulas.completion"
                :href="caseTableUrl(day, 'completion', true)"
              />
            </td>
          </tr>
        </tbody>
      </table>
    </details>
  </section>
</template>

<style scoped>
section {
  gap: var(--gap-2);
  grid-template-rows: auto minmax(7rem, 1fr);
}
.columns {
  display: flex;
  border-bottom: 1px solid var(--edge);
}
.columns div {
  display: flex;
  flex: 1;
  align-items: end;
  padding-right: 2px;
  cursor: pointer;
}
.columns div:hover i {
  background: var(--river-deep);
}
i {
  width: 100%;
  min-height: 1px;
  border-radius: 2px 2px 0 0;
  background: var(--river);
}
.weekend {
  opacity: 0.55;
}
.ends {
  display: flex;
  justify-content: space-between;
}
summary {
  padding: var(--gap-2) 0;
  color: var(--river);
  cursor: pointer;
}
</style>
