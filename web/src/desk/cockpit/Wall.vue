<script setup lang="ts">
import { formatTime } from '../../time/format'
import { formatAs } from '../../time/format'
import { computed, onMounted, onUnmounted, provide } from 'vue'
import { readNames } from '../../district/names'
import SessionEnded from '../../session/SessionEnded.vue'
import { words } from '../../words/words'
import Busiest from './Busiest.vue'
import Dangers from './Dangers.vue'
import { WITHOUT_CONTROLS } from './details'
import District from './District.vue'
import Grids from './Grids.vue'
import Months from './Months.vue'
import Moved from './Moved.vue'
import Needs from './Needs.vue'
import { most, readMap, readOverview } from './overview'
import Steps from './Steps.vue'
import { t } from './words'

/** For a wall, read from five metres by people who are doing something else: five blocks, nothing to touch or scroll. */
const ROWS = 5
const HOLDERS = 3
const MONTHS = 6
const MOVES = 3
const { reading, overview, steps, late, today } = readOverview()
const { problem } = reading
const { outlines, isInvented, hasNone } = readMap()
const busiest = computed(() => most(overview.value?.communities ?? [], 'open', ROWS).map(({ group }) => group))
const formatDay = (at: string) => formatAs(at, { month: 'long', day: 'numeric', weekday: 'short' })
void readNames()
provide(WITHOUT_CONTROLS, true)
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
      <p class="as-of" :class="{ stale: problem }" role="status">{{ problem ? t.stale(formatTime(overview.at)) : t.asOf(formatTime(overview.at)) }}</p>
    </header>
    <Steps :steps="steps" class="steps" />
    <Needs :overview="overview" :late="late" :today="today" :most="HOLDERS" class="needs" />
    <template v-if="hasNone">
      <section class="grids">
        <h2>{{ t.busiest }}</h2>
        <Grids :overview="overview" :communities="busiest" />
        <p class="soft">{{ t.gridsHow }}</p>
      </section>
      <section><Months :months="overview.months.slice(-MONTHS)" /></section>
    </template>
    <template v-else>
      <District v-if="outlines" :overview="overview" :outlines="outlines" :named="busiest" class="map" />
      <section class="grids">
        <h2>{{ t.busiest }}</h2>
        <Busiest :overview="overview" :communities="busiest" />
        <p class="soft">{{ t.gridsHow }}<template v-if="isInvented"> · {{ t.invented }}</template></p>
      </section>
    </template>
    <Moved :moved="overview.moved.slice(0, MOVES)" is-fixed class="moved" />
  </main>
  <main v-else class="waiting"><p role="status">{{ problem ? words.unreachable : words.loading }}</p></main>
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
    line-height: 1.5;
  }
  .grids > .soft {
    margin-top: 0.75rem;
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
