<script setup lang="ts">
import { computed, onScopeDispose, ref } from 'vue'
import { useQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import { formatDateTime } from '../../../time/format'
import Chips from '../../../ui/Chips.vue'
import Listing from '../../../ui/Listing.vue'
import { toOptions } from '../../../ui/options'
import GraphCard from './GraphCard.vue'
import { DAY_S, formatDaysLeft, HOUR_S } from './values'
import { t } from './words'

// 趋势图: the system's last hour, day or week.

const LENGTHS_S = { hour: HOUR_S, day: DAY_S, week: 7 * DAY_S }
const REFRESH_MS = { hour: 10_000, day: 60_000, week: 600_000 }
const FEW_DAYS_LEFT = 30

const period = ref<keyof typeof LENGTHS_S>('hour')
/** The end of the period in seconds; null follows the present. */
const until = ref<number | null>(null)
const cursor = ref<number | null>(null)
const query = useQuery(
  () =>
    url('/operations/graphs', {
      period: period.value,
      ...(until.value && { until: new Date(until.value * 1000).toISOString() }),
    }),
  { skipRefreshAll: true },
)
const answer = query.data
const times = computed(() => answer.value?.times ?? [])
const lastTime = computed(() => times.value[times.value.length - 1])
/** The present by the server's clock, as of when the reader left it. */
let present = 0

function endAt(seconds: number): void {
  if (until.value === null) present = lastTime.value ?? 0
  until.value = seconds < present ? seconds : null
  cursor.value = null
}

const shift = (periods: number) => endAt((until.value ?? lastTime.value!) + periods * LENGTHS_S[period.value])

function zoom(seconds: number): void {
  period.value = period.value === 'week' ? 'day' : 'hour'
  endAt(seconds + LENGTHS_S[period.value] / 2)
}

let isRefreshing = false
const timer = setInterval(async () => {
  const isStale = until.value === null && Date.now() - query.at.value > REFRESH_MS[period.value]
  const hasFailed = !!query.error.value || answer.value?.state !== 'ok'
  if (isRefreshing || document.visibilityState !== 'visible' || !(isStale || hasFailed)) return
  isRefreshing = true
  await query.refresh()
  isRefreshing = false
}, 5000)
onScopeDispose(() => clearInterval(timer))
</script>

<template>
  <div class="stack">
    <div class="wrap">
      <Chips v-model="period" :label="t.period" :options="toOptions(t.periods)" />
      <button v-if="lastTime" type="button" class="button plain" @click="shift(-1)">{{ t.earlier }}</button>
      <template v-if="until">
        <button type="button" class="button plain" @click="shift(1)">{{ t.later }}</button>
        <button type="button" class="button plain" @click="until = null">{{ t.backToNow }}</button>
      </template>
      <p v-if="lastTime" class="range">
        {{ t.range(formatDateTime(times[0]! * 1000), formatDateTime(lastTime * 1000)) }}
      </p>
    </div>
    <Listing :query="query" :empty="false" empty-text="">
      <template v-if="answer?.state === 'ok'">
        <p class="soft">{{ t.how }}</p>
        <div class="graphs" @mouseleave="cursor = null">
          <GraphCard
            v-for="graph in answer.graphs"
            :key="graph.code"
            v-model="cursor"
            :graph="graph"
            :times="times"
            @zoom="zoom"
          >
            <p
              v-if="graph.code === 'disk'"
              class="label"
              :class="{ fault: (answer.disk_days_left ?? Infinity) < FEW_DAYS_LEFT }"
            >
              {{ formatDaysLeft(answer.disk_days_left) }}
            </p>
          </GraphCard>
        </div>
      </template>
      <div v-else-if="answer" class="card" role="status">
        <h3>{{ t.noGraphs }}</h3>
        <p>{{ t.advice[answer.state] }}</p>
        <p class="soft">{{ t.unaffected }}</p>
      </div>
    </Listing>
  </div>
</template>

<style scoped>
.range {
  margin-left: auto;
}
.graphs {
  /* Each stands out from light and from dark paper. Red is kept for errors. */
  --graph-1: #12907e;
  --graph-2: #c97a00;
  --graph-3: #3577d4;
  --graph-4: #c2569b;
  --graph-5: var(--ink);
  --graph-6: #7d9422;
  --graph-7: #8a66d9;
  --graph-8: #9c6b4a;
  --graph-9: #2b9cc0;

  display: grid;
  gap: var(--gap-4);
  grid-template-columns: repeat(auto-fill, minmax(min(23rem, 100%), 1fr));
}
</style>
