<script setup lang="ts">
import { computed, inject } from 'vue'
import type { StepCount } from '../../api/types'
import FigureLink from './FigureLink.vue'
import { currentCasesUrl, IS_WALL } from './links'
import { formatCount } from './overview'
import Pile from './Pile.vue'
import { pileScale, LAST_ACTIVE_STEP } from './piles'
import { t } from './words'

/** Shows how many cases are at each of the six steps, and how many have reached it. */
const props = defineProps<{ steps: (StepCount & { reached: number })[] }>()
const LAST_STEP = 6
const isWall = inject(IS_WALL, false)
const scale = computed(() => pileScale(props.steps))
/** The step's name and how many cases have reached it. The wall display has no room for the name. */
const caption = ({ step, reached }: { step: number; reached: number }) =>
  [!isWall && t.step(step), step < LAST_STEP && t.reached(formatCount(reached))].filter(Boolean).join(' · ')
</script>

<template>
  <section class="steps" :aria-label="t.steps">
    <ol>
      <li v-for="stage in steps" :key="stage.step" :data-step="stage.step">
        <h2>{{ t.stepIs(stage.step) }}</h2>
        <p class="here">
          <FigureLink
            :value="stage.cases"
            :label="t.stepIs(stage.step)"
            :formula="t.formulas.step(stage.step, formatCount(stage.reached))"
            :href="currentCasesUrl({ step: stage.step })"
          />
        </p>
        <Pile
          v-if="stage.step <= LAST_ACTIVE_STEP"
          class="pile"
          :cases="stage.cases"
          :late="stage.late"
          v-bind="scale"
        />
        <p class="how">{{ caption(stage) }}</p>
      </li>
    </ol>
    <p class="soft dot">{{ t.dot(scale.casesPerDot) }}</p>
  </section>
</template>

<style scoped>
h2,
.how,
.dot {
  color: var(--ink-soft);
  font-size: var(--size-s);
  font-weight: 400;
}
h2 {
  font-size: var(--size-m);
}
h2::first-letter {
  text-transform: uppercase;
}
.here {
  font-size: var(--size-xl);
  font-variant-numeric: tabular-nums;
  font-weight: 650;
  line-height: 1.2;
}
li {
  display: grid;
  align-items: center;
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
  gap: 0 var(--gap-3);
  grid-template-columns: 7.25rem 3.5rem minmax(0, 1fr);
}
.how {
  grid-column: 1 / -1;
}
.pile {
  max-width: 9rem;
}
@media (min-width: 60rem) {
  ol {
    display: grid;
    gap: var(--gap-6);
    grid-template-columns: repeat(6, minmax(0, 1fr));
  }
  li {
    display: block;
    padding: var(--gap-2) 0 0;
    border-top: 3px solid var(--river);
  }
  .steps {
    position: relative;
  }
  /* Closed cases have no pile, so there is room. */
  .dot {
    position: absolute;
    right: 0;
    bottom: 0;
  }
  .steps.card .dot {
    right: var(--gap-4);
    bottom: var(--gap-4);
  }
  .pile {
    max-width: none;
    margin: var(--gap-2) 0;
  }
}
</style>
