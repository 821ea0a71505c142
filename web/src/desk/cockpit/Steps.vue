<script setup lang="ts">
import { computed, inject } from 'vue'
import type { StepCount } from '../../api/types'
import { casesNow, WITHOUT_CONTROLS } from './details'
import Figure from './Figure.vue'
import { number } from './overview'
import Pile from './Pile.vue'
import { scaleOf, WORKED } from './piles'
import { t } from './words'

/** The six steps: what stands at each of them now, and how many cases have come as far. */
const props = defineProps<{ steps: (StepCount & { reached: number })[] }>()
const isFixed = inject(WITHOUT_CONTROLS, false)
const scale = computed(() => scaleOf(props.steps))
/** The heading says what the cases wait for; the step's name goes with all that have reached it, and a wall has no room for it. */
const howOf = ({ step, reached }: { step: number; reached: number }) =>
  [!isFixed && t.step(step), step < 6 && t.reached(number(reached))].filter(Boolean).join(' · ')
</script>

<template>
  <section class="steps" :aria-label="t.steps">
    <ol>
      <li v-for="each in steps" :key="each.step" :data-step="each.step">
        <h2>{{ t.stepIs(each.step) }}</h2>
        <p class="here"><Figure :value="each.cases" :of="t.stepIs(each.step)" :formula="t.formulas.step(each.step, number(each.reached))" :path="casesNow({ step: each.step })" /></p>
        <Pile v-if="each.step <= WORKED" class="pile" :cases="each.cases" :late="each.late" v-bind="scale" />
        <p class="how">{{ howOf(each) }}</p>
      </li>
    </ol>
    <p class="soft dot">{{ t.dot(scale.dot) }}</p>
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
