<script setup lang="ts">
import { computed, onMounted, onUnmounted, provide } from 'vue'
import type { AssessedUnit } from '../../../api/types'
import { district, readDistrict } from '../../../district/district'
import { figureWords, formatCount, formatRate } from '../../../district/figures'
import { readNames } from '../../../district/names'
import { useIncidents } from '../../../incident/incidents'
import SessionEnded from '../../../session/SessionEnded.vue'
import { localDay, toLocalDay } from '../../../time/calendar'
import { formatTime, formatAs } from '../../../time/format'
import { nameOf, words } from '../../../words/words'
import { nameInBulletin } from '../../report/figures'
import { IS_WALL } from '../links'
import Places from '../map/Places.vue'
import { formatMonth, readOverview } from '../overview'
import { rangesOf, usePeriod } from '../periods'
import { t as cockpit } from '../words'
import { readBulletins } from './facts'
import FirstRows, { type Row } from './FirstRows.vue'
import Totals from './Totals.vue'
import Trend from './Trend.vue'
import { t } from './words'

// The district on a wall: legible from five metres, with no controls, no scrolling and no resident's words.

const GROUPS = ['bureaus', 'streets'] as const
const RATES = ['on_time', 'overall_satisfaction'] as const

const { query, overview } = readOverview()
const period = usePeriod()
const today = computed(() => (overview.value ? toLocalDay(overview.value.at) : localDay()))
const { bulletin, scored, hasFailed } = readBulletins(() => rangesOf(period.value, today.value).whole)
const incidents = useIncidents()

const isStale = computed(() => !!query.error.value || hasFailed.value)
const shownAt = computed(() => (hasFailed.value && bulletin.value ? bulletin.value : overview.value!).at)
const running = computed(() => incidents.value.filter(({ state }) => state === 'open'))
const dangers = computed(() => overview.value?.dangers?.filter(({ certain }) => certain).length)
const busiestUnits = computed(() =>
  GROUPS.flatMap(group => bulletin.value?.units[group].rows ?? [])
    .sort((a, b) => b.results.reported - a.results.reported)
    .map(unit => ({ name: nameInBulletin(unit), values: RATES.map(rate => formatRate(unit.results[rate])) })),
)
const hotPlaces = computed(() =>
  (bulletin.value ? [...bulletin.value.estates, ...bulletin.value.villages] : [])
    .sort((a, b) => b.cases - a.cases)
    .map(({ name, category, cases }) => ({
      name,
      note: category && t.mostly(category),
      values: [cockpit.cases(formatCount(cases))],
    })),
)
const toScoreRow = (unit: AssessedUnit): Row => ({
  rank: unit.rank ?? null,
  name: nameInBulletin(unit),
  values: [unit.score ?? t.unranked],
})
const formatDay = (at: string) => formatAs(at, { month: 'long', day: 'numeric', weekday: 'short' })

void readNames()
readDistrict().catch(() => {})
provide(IS_WALL, true)
onMounted(() => (document.documentElement.dataset.room = 'wall'))
onUnmounted(() => delete document.documentElement.dataset.room)
</script>

<template>
  <SessionEnded />
  <main v-if="overview" class="wall">
    <header>
      <h1>{{ t.title(nameOf(district ?? undefined)) }}</h1>
      <p>{{ cockpit.periods[period] }}</p>
      <p class="as-of" :class="{ stale: isStale }" role="status">
        {{ formatDay(shownAt) }}
        {{ (isStale ? t.stale : t.asOf)(formatTime(shownAt)) }}
      </p>
      <div v-if="dangers || running.length" class="alerts">
        <b v-if="dangers" data-tone="late">{{ cockpit.counted(cockpit.danger, formatCount(dangers)) }}</b>
        <b v-if="running[0]" data-tone="wait">{{ t.incidents(running[0].title, running.length) }}</b>
      </div>
    </header>
    <Totals class="whole" :bulletin="bulletin" :overview="overview" />
    <template v-if="scored">
      <Trend class="whole" :months="overview.months" />
      <FirstRows
        v-for="group in GROUPS"
        :key="group"
        :heading="t.groups[group]"
        :columns="[t.scoreOf(formatMonth(scored.since))]"
        :rows="scored.units[group].rows.map(toScoreRow)"
      />
    </template>
    <template v-else>
      <Places class="map" :overview="overview" />
      <Trend class="beside-map" :months="overview.months" />
      <FirstRows :heading="t.busiestUnits" :columns="RATES.map(rate => figureWords.names[rate])" :rows="busiestUnits" />
    </template>
    <FirstRows :heading="t.hotPlaces" :columns="[cockpit.periods[period]]" :rows="hotPlaces" />
  </main>
  <main v-else class="waiting">
    <p role="status">{{ query.error.value ? words.unreachable : words.loading }}</p>
  </main>
</template>

<style scoped>
.wall {
  display: grid;
  gap: var(--gap-4);
  padding: var(--gap-4);
  line-height: 1.3;
  grid-template-columns: minmax(0, 1fr);
}
.waiting {
  display: grid;
  height: 100vh;
  place-items: center;
}
header {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: var(--gap-2) var(--gap-8);
  color: var(--ink-soft);
}
h1 {
  color: var(--ink);
  font-size: var(--size-xl);
  line-height: 1.2;
}
.as-of {
  margin-left: auto;
}
.stale {
  color: var(--lantern);
  font-weight: 650;
}
.alerts {
  display: flex;
  gap: var(--gap-4);
  width: 100%;
}
.alerts b {
  padding: var(--gap-1) var(--gap-4);
  border-radius: var(--round);
  background: var(--tone-pale);
  color: var(--tone);
}
.alerts [data-tone='late'] {
  flex: none;
}
@media (min-width: 60rem) {
  .wall {
    --tile-pad: 0.875rem 1.5rem;
    --row-pad: 0.5rem;
    height: calc(100vh - var(--above));
    padding: 1.25rem 2rem 1.5rem;
    grid-template: auto auto minmax(0, 1fr) auto / repeat(3, 1fr);
  }
  header,
  .whole {
    grid-column: 1 / -1;
  }
  .map {
    grid-row: span 2;
  }
  .beside-map {
    grid-column: span 2;
  }
}
</style>
