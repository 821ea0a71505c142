<script setup lang="ts">
import { usesPart } from '../../district/district'
import { Monitor } from '@lucide/vue'
import { computed, defineAsyncComponent } from 'vue'
import { readNames } from '../../district/names'
import { wideScreen } from '../../router/router'
import { addDays } from '../../time/calendar'
import { formatTime } from '../../time/format'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import DailyChart from './DailyChart.vue'
import Dangers from './Dangers.vue'
import DistrictMap from './DistrictMap.vue'
import DueCases from './DueCases.vue'
import GridTable from './GridTable.vue'
import GridTiles from './GridTiles.vue'
import MonthlyTable from './MonthlyTable.vue'
import { formatShortDate, busiestCodes, readMap, readOverview } from './overview'
import RankingTable from './RankingTable.vue'
import RecentActivity from './RecentActivity.vue'
import Steps from './Steps.vue'
import { t } from './words'

// 驾驶舱: the district's live dashboard. Every number links to its cases and explains how it is counted.

const TaskBurden = defineAsyncComponent(() => import('../tasks/TaskBurden.vue'))
const Households = defineAsyncComponent(() => import('./Households.vue'))
const MAX_COMMUNITIES = 5
const MAX_HOLDERS = 5
const ProcedureCounts = defineAsyncComponent(() => import('../petitions/ProcedureCounts.vue'))
const { query: overviewQuery, overview, steps, late, today } = readOverview()
const { outlines, isFictional, hasNoMap } = readMap()
void readNames()

const busiest = computed(() => busiestCodes(overview.value?.communities ?? [], MAX_COMMUNITIES))
</script>

<template>
  <Frame :title="t.title">
    <PageLayout>
      <div class="cockpit">
        <header>
          <p v-if="overview" class="soft" role="status">{{ t.asOf(formatTime(overview.at)) }}</p>
          <div class="ways">
            <a href="/cockpit/wall" class="button">
              <Monitor />
              {{ t.wall }}
            </a>
          </div>
        </header>
        <Listing :query="overviewQuery" :empty="false" empty-text="">
          <template v-if="overview">
            <Dangers v-if="overview.dangers?.length" :dangers="overview.dangers" class="whole" />
            <Steps :steps="steps" class="card whole" />
            <Households class="card whole" />
            <div class="side">
              <DueCases :overview="overview" :late="late" :today="today" :max-holders="MAX_HOLDERS" class="card" />
              <DailyChart :days="overview.days" class="card" />
            </div>
            <section v-if="hasNoMap" class="card wide">
              <h2>{{ t.grids }}</h2>
              <GridTiles :overview="overview" :communities="busiest" />
              <p class="soft">{{ t.busiest }} · {{ t.gridsHow }} · {{ t.completionHow }}</p>
            </section>
            <section v-else class="card wide map">
              <h2>{{ t.grids }}</h2>
              <DistrictMap v-if="outlines" :overview="overview" :outlines="outlines" />
              <details :open="wideScreen.matches">
                <summary>{{ t.asTable }}</summary>
                <div><GridTable :overview="overview" /></div>
              </details>
              <p class="soft">
                {{ wideScreen.matches ? t.mapHow : t.gridsHow }}
                <template v-if="isFictional">· {{ t.invented }}</template>
              </p>
            </section>
            <RankingTable v-if="usesPart('ranking')" :overview="overview" groups="communities" class="card half" />
            <RankingTable :overview="overview" groups="departments" class="card half" />
            <p class="soft whole">
              {{ t.ratesHow(formatShortDate(overview.since), formatShortDate(addDays(overview.until, -1))) }}
            </p>
            <ProcedureCounts class="card whole" />
            <section class="card half"><MonthlyTable :months="overview.months" /></section>
            <section class="card half">
              <h2>{{ t.moved }}</h2>
              <RecentActivity :moved="overview.moved" />
            </section>
            <TaskBurden class="card whole" />
          </template>
        </Listing>
      </div>
    </PageLayout>
  </Frame>
</template>

<style scoped>
.cockpit {
  display: grid;
  gap: var(--gap-4);

  grid-template-columns: minmax(0, 1fr);
}
.card {
  align-content: start;
}
.side {
  display: grid;
  gap: var(--gap-4);
  grid-template-rows: auto 1fr;
}
header {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: var(--gap-4);
}
.ways {
  display: flex;
  flex-wrap: wrap;
  margin-left: auto;
}
[aria-pressed='true'] {
  background: var(--river-pale);
}
.map h2 {
  margin: 0;
}
summary {
  padding: var(--gap-2) 0;
  color: var(--river);
  cursor: pointer;
}
@media (min-width: 60rem) {
  .cockpit {
    grid-template-columns: repeat(6, minmax(0, 1fr));
  }
  header,
  .whole {
    grid-column: 1 / -1;
  }
  .side {
    grid-column: span 2;
  }
  .card.wide {
    grid-column: span 4;
  }
  .card.half {
    grid-column: span 3;
  }
  .card.whole {
    grid-column: 1 / -1;
  }
  .map {
    gap: var(--gap-2) var(--gap-6);
    grid-template-columns: minmax(0, 1fr) 17rem;
  }
  .map > h2,
  .map > p {
    grid-column: 1 / -1;
  }
  /* The table is as high as the map, and scrolls. */
  .map > details {
    position: relative;
  }
  .map > details > div {
    position: absolute;
    overflow-y: auto;
    inset: 0;
  }
  .map summary {
    display: none;
  }
}
</style>
