<script setup lang="ts">
import { Monitor } from '@lucide/vue'
import { computed } from 'vue'
import { nameOfCode, readNames } from '../../district/names'
import { toLocalDay } from '../../time/calendar'
import Listing from '../../ui/Listing.vue'
import { words } from '../../words/words'
import Frame from '../Frame.vue'
import { ownArea } from './area'
import Board from './Board.vue'
import DailyChart from './DailyChart.vue'
import DeskConcerns from './DeskConcerns.vue'
import Places from './map/Places.vue'
import { readOverview } from './overview'
import PeriodChoice from './PeriodChoice.vue'
import { describeRanges, rangesOf, usePeriod } from './periods'
import Results from './Results.vue'
import Steps from './Steps.vue'
import { t } from './words'

// 驾驶舱: how the district, or the reader's street or community, is doing and what needs somebody, on one screen. Every number leads to its cases.

const { query, overview, revision } = readOverview()
const period = usePeriod()
const ranges = computed(() => overview.value && rangesOf(period.value, toLocalDay(overview.value.at)))
void readNames()
</script>

<template>
  <Frame :title="t.title">
    <template #tools>
      <span v-if="ownArea()" class="soft">{{ t.leftOut[ownArea()!.scope] }}</span>
      <PeriodChoice v-model="period" :ranges="ranges" />
      <a v-if="!ownArea()" :href="`/cockpit/wall#${period}`" class="button main">
        <Monitor />
        {{ t.wall }}
      </a>
    </template>
    <p v-if="ranges" class="only-printed covered">
      <b>{{ nameOfCode(ownArea()?.group) }}</b>
      {{ t.period }}{{ words.colon }}{{ describeRanges(ranges) }}
    </p>
    <Listing :query="query" :empty="false" empty-text="">
      <!-- Reading the overview brings the server's figures up to date, so the rest is asked for after it. -->
      <Board v-if="overview && ranges">
        <Results :ranges="ranges" :revision="revision" />
        <DeskConcerns :overview="overview" :ranges="ranges" :revision="revision" />
        <Places :overview="overview" />
        <Steps :steps="overview.steps" />
        <DailyChart :days="overview.days" />
      </Board>
    </Listing>
  </Frame>
</template>

<style scoped>
.covered {
  padding: var(--gap-2) var(--gap-4) 0;
}
</style>
