<script setup lang="ts">
import { computed } from 'vue'
import type { PeriodCount } from '../../api/types'
import { figureWords, formatCount } from '../../district/figures'
import { navigate } from '../../router/router'
import { ownArea } from './area'
import { figureCasesUrl, TABLES_PATH } from './links'
import { formatMonthDay } from './overview'
import Panel from './Panel.vue'
import { t } from './words'

/** A bar chart of reports per day. Each bar leads to its cases; the tables have the same numbers. */
const props = defineProps<{ days: PeriodCount[] }>()
const maxReported = computed(() => Math.max(1, ...props.days.map(({ reported }) => reported)))
const total = computed(() => props.days.reduce((sum, { reported }) => sum + reported, 0))
const describe = (reported: number) => t.counted(figureWords.names.reported, formatCount(reported))
function openCases({ since, until }: PeriodCount) {
  navigate(figureCasesUrl({ figure: 'reported', since, until }))
}
</script>

<template>
  <Panel :heading="t.everyDay" :note="t.inDays(days.length, describe(total))">
    <template v-if="!ownArea()" #end>
      <a :href="`${TABLES_PATH}#time`" class="unprinted">{{ t.byDayAndMonth }}</a>
    </template>
    <div class="chart soft" aria-hidden="true">
      <span class="most">{{ formatCount(maxReported) }}</span>
      <div class="columns">
        <div
          v-for="day in days"
          :key="day.since"
          :title="`${formatMonthDay(day.since)} ${describe(day.reported)}`"
          @click="openCases(day)"
        >
          <i :style="{ height: `${(100 * day.reported) / maxReported}%` }" />
        </div>
      </div>
      <p class="ends">
        <span>{{ formatMonthDay(days[0]!.since) }}</span>
        <span>{{ t.today }}</span>
      </p>
    </div>
  </Panel>
</template>

<style scoped>
.chart {
  display: grid;
  padding-top: var(--gap-1);
  gap: 0 var(--gap-2);
  grid-template: minmax(var(--pile, 5rem), 1fr) auto / auto minmax(0, 1fr);
}
.most {
  margin-top: -0.75em;
}
.columns {
  display: flex;
  border-top: 1px solid var(--hair);
  border-bottom: 1px solid var(--line);
}
.columns div {
  display: flex;
  flex: 1;
  align-items: flex-end;
  justify-content: center;
  cursor: pointer;
}
i {
  width: 72%;
  border-radius: 2px 2px 0 0;
  background: var(--tile-2);
}
.columns div:last-child i,
.columns div:hover i {
  background: var(--river);
}
.ends {
  display: flex;
  justify-content: space-between;
  grid-column: 2;
}
</style>
