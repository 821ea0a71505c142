<script setup lang="ts">
import { computed } from 'vue'
import type { PeriodCount } from '../../api/types'
import { navigate } from '../../router/router'
import { casesOf } from './details'
import Figure from './Figure.vue'
import { formatShortDate, number } from './overview'
import { t } from './words'

/** What was reported on each of the last days: a column each, which opens its cases, and the same as a table. */
const props = defineProps<{ days: PeriodCount[] }>()
const most = computed(() => Math.max(1, ...props.days.map(({ reported }) => reported)))
const behind = ({ since, until }: PeriodCount, figure = 'reported', counts?: true) =>
  casesOf({ figure, since, until, counts })
const textOf = ({ since, reported }: PeriodCount) => `${formatShortDate(since)} ${t.reported} ${number(reported)}`
const open = (day: PeriodCount) => navigate(behind(day))
const isWeekend = ({ since }: PeriodCount) => [0, 6].includes(new Date(since).getUTCDay())
</script>

<template>
  <section>
    <h2>{{ t.days }}</h2>
    <div class="columns" aria-hidden="true">
      <div v-for="each in days" :key="each.since" :title="textOf(each)" @click="open(each)"><i :class="{ weekend: isWeekend(each) }" :style="{ height: `${(100 * each.reported) / most}%` }" /></div>
    </div>
    <p class="ends soft" aria-hidden="true"><span>{{ formatShortDate(days[0]!.since) }}</span><span>{{ t.mostInADay(number(most)) }}</span><span>{{ formatShortDate(days[days.length - 1]!.since) }}</span></p>
    <details>
      <summary>{{ t.asTable }}</summary>
      <table>
        <thead><tr><th scope="col">{{ t.day }}</th><th scope="col">{{ t.reported }}</th><th scope="col">{{ t.headline }}</th><th scope="col">{{ t.headlineClosed }}</th></tr></thead>
        <tbody>
          <tr v-for="each in [...days].reverse()" :key="each.since"><th scope="row">{{ formatShortDate(each.since) }}</th><td><Figure :value="each.reported" :of="`${formatShortDate(each.since)} ${t.reported}`" :formula="t.formulas.reported" :path="behind(each)" /></td><td><Figure :value="each.headline" :of="`${formatShortDate(each.since)} ${t.headline}`" :formula="t.formulas.completion" :path="behind(each, 'completion')" /></td><td><Figure :value="each.headline_closed" :of="`${formatShortDate(each.since)} ${t.headlineClosed}`" :formula="t.formulas.completion" :path="behind(each, 'completion', true)" /></td></tr>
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
table {
  width: 100%;
  border-collapse: collapse;
  font-variant-numeric: tabular-nums;
}
th,
td {
  padding: var(--gap-1) 0;
  border-top: 1px solid var(--line);
  font-weight: 400;
  text-align: right;
}
th:first-child {
  text-align: left;
}
</style>
