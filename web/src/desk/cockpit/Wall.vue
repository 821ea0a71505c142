<script setup lang="ts">
import { computed, onMounted, onUnmounted, provide } from 'vue'
import { readNames } from '../../district/names'
import SessionEnded from '../../session/SessionEnded.vue'
import { formatTime, formatAs } from '../../time/format'
import { words } from '../../words/words'
import BusiestCommunities from './BusiestCommunities.vue'
import Dangers from './Dangers.vue'
import DistrictMap from './DistrictMap.vue'
import DueCases from './DueCases.vue'
import GridTiles from './GridTiles.vue'
import { IS_WALL } from './links'
import MonthlyTable from './MonthlyTable.vue'
import { busiestCodes, readMap, readOverview } from './overview'
import RecentActivity from './RecentActivity.vue'
import Steps from './Steps.vue'
import { t } from './words'

// The dashboard for a wall display: legible at a glance from five metres, with no controls or scrolling.

const MAX_COMMUNITIES = 5
const MAX_HOLDERS = 3
const MAX_MONTHS = 6
const MAX_MOVEMENTS = 3
const { query: overviewQuery, overview, steps, late, today } = readOverview()
const { error } = overviewQuery
const { outlines, isFictional, hasNoMap } = readMap()
const busiest = computed(() => busiestCodes(overview.value?.communities ?? [], MAX_COMMUNITIES))
const formatDay = (at: string) => formatAs(at, { month: 'long', day: 'numeric', weekday: 'short' })
void readNames()
provide(IS_WALL, true)
onMounted(() => (document.documentElement.dataset.room = 'wall'))
onUnmounted(() => delete document.documentElement.dataset.room)
</script>

<template>
  <SessionEnded />
  <main v-if="overview" class="wall">
    <header>
      <h1 :class="{ unseen: overview.dangers?.length }">{{ t.wallTitle }}</h1>
      <Dangers v-if="overview.dangers?.length" :dangers="overview.dangers" />
      <p v-else>{{ formatDay(overview.at) }}</p>
      <p class="as-of" :class="{ stale: error }" role="status">
        {{ error ? t.stale(formatTime(overview.at)) : t.asOf(formatTime(overview.at)) }}
      </p>
    </header>
    <Steps :steps="steps" class="steps" />
    <DueCases :overview="overview" :late="late" :today="today" :max-holders="MAX_HOLDERS" class="needs" />
    <template v-if="hasNoMap">
      <section class="grids">
        <h2>{{ t.busiest }}</h2>
        <GridTiles :overview="overview" :communities="busiest" />
        <p class="soft">{{ t.gridsHow }}</p>
      </section>
      <section><MonthlyTable :months="overview.months.slice(-MAX_MONTHS)" /></section>
    </template>
    <template v-else>
      <DistrictMap v-if="outlines" :overview="overview" :outlines="outlines" :named="busiest" class="map" />
      <section class="grids">
        <h2>{{ t.busiest }}</h2>
        <BusiestCommunities :overview="overview" :communities="busiest" />
        <p class="soft">
          {{ t.gridsHow }}
          <template v-if="isFictional">· {{ t.invented }}</template>
          · {{ t.completionHow }}
        </p>
      </section>
    </template>
    <RecentActivity :moved="overview.moved.slice(0, MAX_MOVEMENTS)" is-wall class="moved" />
  </main>
  <main v-else class="waiting">
    <p role="status">{{ error ? words.unreachable : words.loading }}</p>
  </main>
</template>

<style scoped>
.wall {
  display: grid;
  gap: var(--gap-8);
  padding: var(--gap-6);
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
  gap: 0 var(--gap-8);
  color: var(--ink-soft);
}
h1 {
  color: var(--ink);
  font-size: var(--size-l);
}
.grids h2 {
  margin-bottom: var(--gap-4);
}
.as-of {
  margin-left: auto;
}
.stale {
  color: var(--lantern);
  font-weight: 650;
}
@media (min-width: 75rem) {
  .wall {
    height: 100vh;
    gap: 1.75rem 3.5rem;
    padding: 2.25rem 3.5rem 1.75rem;
    overflow: hidden;
    grid-template: auto auto minmax(0, 1fr) auto / 22rem minmax(0, 1fr) 37rem;
  }
  header,
  .steps,
  .moved {
    grid-column: 1 / -1;
  }
  .needs {
    grid-template-columns: minmax(0, 1fr);
  }
  .grids {
    line-height: 1.4;
  }
  .grids > .soft {
    margin-top: 0.75rem;
    line-height: 1.3;
  }
  .map {
    --most-high: 36rem;
  }
  .moved {
    display: grid;
    gap: 2rem;
    padding-top: 1.25rem;
    border-top: 1px solid var(--line);
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }
}
</style>
