<script setup lang="ts">
import { computed } from 'vue'
import type { CaseView, TimelineEntry } from '../api/types'
import { stepWordsOf } from '../district/procedures/steps/words'
import { stateName } from '../district/procedures/words'
import { formatTime, formatDate } from '../time/format'
import { words } from '../words/words'
import { stageEntries, awaitsDangerDecision } from './course'
import { t } from './words'

/** A progress bar of a case's six stages, with when and by whom each was started. */
const props = defineProps<{
  view: CaseView
  entries: TimelineEntry[]
  late: boolean
  actorName: (entry: TimelineEntry) => string
}>()

const own = computed(() => stepWordsOf(props.view))
/** The index of the stage in which a procedure's result is handed over or followed up. */
const HANDING_OVER = 3
const awaitsHandingOver = computed(() => !!own.value && props.view.state === 'answered')
const stages = computed(() => {
  const started = stageEntries(props.entries, props.view.step)
  const result = started[HANDING_OVER]
  if (!own.value || !result) return started
  // The time of the result would be read as the time at which it was handed over.
  started[HANDING_OVER] = props.entries.find(
    ({ step, position }) => step === 'pass_check' && position > result.position,
  )
  return started
})
/** The latest event within the current stage, such as a passed check. */
const latestEvent = computed(() => {
  const last = props.entries.filter(({ step, late }) => !['remind', 'move'].includes(step) && !late).pop()
  return last && last.position !== stages.value[props.view.step - 1]?.position ? last : null
})
const stageClasses = (step: number) => ({
  past: step < props.view.step,
  now: step === props.view.step,
  late: step === props.view.step && props.late,
})
</script>

<template>
  <ol class="course" :aria-label="t.course">
    <li
      v-for="(entry, index) in stages"
      :key="index"
      :class="stageClasses(index + 1)"
      :aria-current="index + 1 === view.step ? 'step' : undefined"
    >
      <strong>{{ (own?.stages ?? words.steps)[index] }}</strong>
      <template v-if="entry">
        <time :datetime="entry.at">{{ formatDate(entry.at) }} {{ formatTime(entry.at) }}</time>
        <span>{{ actorName(entry) }}</span>
        <span v-if="latestEvent && index + 1 === view.step" class="latest">
          {{ own?.deeds[latestEvent.step] ?? t.deeds[latestEvent.step] }} {{ formatDate(latestEvent.at) }}
        </span>
      </template>
      <span v-else-if="index === HANDING_OVER && awaitsHandingOver">{{ stateName(view) }}</span>
      <span v-else-if="view.step && index + 1 >= view.step">
        {{ index === 1 && awaitsDangerDecision(view) ? t.alarmLimit : (own?.ahead ?? t.ahead)[index] }}
      </span>
    </li>
  </ol>
</template>

<style scoped>
.course {
  display: grid;
  gap: 4px;
  grid-template-columns: repeat(6, minmax(0, 1fr));
}
li {
  display: grid;
  align-content: start;
  padding: var(--gap-3) var(--gap-2) 0 0;
  border-top: 4px solid var(--line);
  color: var(--ink-soft);
  font-size: var(--size-s);
}
strong {
  margin-bottom: var(--gap-1);
  font-size: var(--size-l);
  font-weight: 500;
}
time {
  color: var(--ink);
  font-variant-numeric: tabular-nums;
}
.latest {
  margin-top: var(--gap-1);
  color: var(--river);
  font-weight: 600;
}
.past,
.now {
  border-color: var(--river);
}
.past strong {
  color: var(--ink);
}
.now {
  margin-top: -4px;
  border-top-width: 8px;
}
.now strong {
  color: var(--river);
  font-weight: 700;
}
.late {
  border-color: var(--seal);
}
.late strong {
  color: var(--seal);
}
@media (max-width: 48rem) {
  .course {
    row-gap: var(--gap-4);
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }
}
</style>
