<script setup lang="ts">
import { computed } from 'vue'
import type { StepCount } from '../../api/types'
import { figureWords, formatCount } from '../../district/figures'
import FigureLink from './FigureLink.vue'
import { currentCasesUrl } from './links'
import { countNow } from './overview'
import Panel from './Panel.vue'
import Pile from './Pile.vue'
import { pileScale, LAST_ACTIVE_STEP } from './piles'
import { t } from './words'

/** Shows at which steps the open cases stand. */
const props = defineProps<{ steps: StepCount[] }>()
const scale = computed(() => pileScale(props.steps))
const open = computed(() => countNow(props, 'cases'))
const today = computed(() => countNow(props, 'today'))
</script>

<template>
  <Panel class="steps" :note="t.dot(scale.casesPerDot)">
    <template #heading>
      <FigureLink :value="open" :formula="figureWords.definitions.open" :href="currentCasesUrl({})" data-figure="open">
        {{ t.counted(figureWords.names.open, formatCount(open)) }}
      </FigureLink>
    </template>
    <template #end>
      <FigureLink :value="today" :formula="figureWords.definitions.today" :href="currentCasesUrl({ due: 'today' })">
        {{ t.counted(figureWords.names.today, formatCount(today)) }}
      </FigureLink>
    </template>
    <ol>
      <li v-for="{ step, cases, late } in steps.slice(0, LAST_ACTIVE_STEP)" :key="step" :data-step="step">
        <h3>{{ t.stepIs(step) }}</h3>
        <p>
          <span class="here">
            <FigureLink :value="cases" :label="t.stepIs(step)" :formula="t.atStep" :href="currentCasesUrl({ step })" />
          </span>
          <FigureLink
            v-if="late"
            class="late"
            :value="late"
            :label="t.stepIs(step)"
            :formula="figureWords.definitions.late"
            :href="currentCasesUrl({ step, due: 'late' })"
          >
            {{ t.lateOf(formatCount(late)) }}
          </FigureLink>
        </p>
        <Pile class="pile" :cases="cases" :late="late" v-bind="scale" />
      </li>
    </ol>
  </Panel>
</template>

<style scoped>
ol {
  display: grid;
  gap: var(--gap-3);
  grid-template-columns: repeat(2, minmax(0, 1fr));
}
li {
  display: flex;
  flex-direction: column;
  min-height: 0;
}
h3 {
  color: var(--ink-soft);
  font-size: var(--size-s);
  font-weight: 400;
}
h3::first-letter {
  text-transform: uppercase;
}
p {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--gap-2);
}
.here {
  font-size: var(--size-xl);
  font-weight: 700;
  line-height: 1.3;
}
p .late {
  color: var(--seal);
  font-size: var(--size-s);
}
.pile {
  height: var(--pile, 3.5rem);
  margin-top: auto;
}
@media print, (min-width: 60rem) {
  ol {
    grid-template-columns: repeat(4, minmax(0, 1fr));
  }
  /* Every pile has the same width, and so the same dots. */
  li:first-child {
    padding-right: var(--gap-3);
  }
  li + li {
    padding-left: var(--gap-3);
    border-left: 1px solid var(--hair);
  }
}
</style>
