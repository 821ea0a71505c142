<script setup lang="ts">
import { computed } from 'vue'
import type { CaseView, TimelineEntry } from '../../api/types'
import { stepWordsOf } from '../../district/procedures/steps/words'
import { stateName } from '../../district/procedures/words'
import { formatAs, formatDateTime } from '../../time/format'
import { words } from '../../words/words'
import { stageEntries, awaitsDangerDecision } from '../course'
import { wayWords } from '../way/words'
import { t } from '../words'
import { t as deskWords } from './words'

/** A progress bar of a case's six stages, with when and by whom each was reached. The awaited one is amber. */
const props = defineProps<{
  view: CaseView
  entries: TimelineEntry[]
  late: boolean
  /** The awaited step is the user's. */
  awaitsUser: boolean
  actorName: (entry: TimelineEntry) => string
}>()

/** The format of a stage's date. There is no room for the year, which the timeline shows. */
const DAY = { month: 'short', day: 'numeric' } as const

const own = computed(() => stepWordsOf(props.view))
/** The index of the stage in which a procedure's result is handed over or followed up. */
const HANDING_OVER = 3
const awaitsHandingOver = computed(() => !!own.value && props.view.state === 'answered')
const stages = computed(() => {
  const started = stageEntries(props.entries, props.view.step)
  const result = started[HANDING_OVER]
  if (!own.value || !result || props.view.written) return started
  // The time of the result would be read as the time at which it was handed over.
  started[HANDING_OVER] = props.entries.find(
    ({ step, position }) => step === 'pass_check' && position > result.position,
  )
  return started
})
/** The latest change of state within the current stage, such as a passed check. */
const latestEvent = computed(() => {
  const last = props.entries.filter(({ state }, index) => state !== props.entries[index - 1]?.state).pop()
  return last && last.position !== stages.value[props.view.step - 1]?.position ? last : null
})
const awaited = computed(() => {
  const { step, state } = props.view
  if (awaitsHandingOver.value) return HANDING_OVER
  // The third stage is the work itself, and the next begins with its result.
  if (step === HANDING_OVER) return step - 1
  return step && !['merged', 'refused', 'cancelled'].includes(state) ? step : -1
})
function toneOf(index: number) {
  if (index === awaited.value) return props.late ? 'late' : 'wait'
  return index < props.view.step ? 'good' : undefined
}
</script>

<template>
  <ol class="course" :aria-label="t.course">
    <li
      v-for="(entry, index) in stages"
      :key="index"
      :class="{ awaited: index === awaited }"
      :data-tone="toneOf(index)"
      :aria-current="index + 1 === view.step ? 'step' : undefined"
    >
      <strong>{{ (own?.stages ?? words.steps)[index] }}</strong>
      <template v-if="entry">
        <time :datetime="entry.at" :title="formatDateTime(entry.at)">{{ formatAs(entry.at, DAY) }}</time>
        <span>{{ actorName(entry) }}</span>
        <span v-if="latestEvent && index + 1 === view.step" class="latest">
          {{ own?.deeds[latestEvent.step] ?? t.deeds[latestEvent.step] }}
        </span>
      </template>
      <b v-if="index === awaited && awaitsUser" class="unprinted">{{ deskWords.awaitsYou }}</b>
      <template v-if="!entry && view.step && index + 1 >= view.step">
        <span v-if="index === HANDING_OVER && awaitsHandingOver">{{ stateName(view) }}</span>
        <span v-else-if="index === HANDING_OVER && view.written">{{ wayWords.written }}</span>
        <span v-else-if="index === 1 && awaitsDangerDecision(view)">{{ t.alarmLimit }}</span>
        <span v-else-if="index !== awaited || !awaitsUser">{{ (own?.ahead ?? t.ahead)[index] }}</span>
      </template>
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
  color: var(--ink-soft);
  font-size: var(--size-s);
  line-height: 1.5;
  overflow-wrap: anywhere;
}
li::before {
  margin-bottom: var(--gap-2);
  border: 2px solid var(--tone, var(--line));
  border-radius: 2px;
  content: '';
}
strong {
  font-size: var(--size-m);
  font-weight: 400;
}
[data-tone] strong {
  color: var(--ink);
}
time {
  font-variant-numeric: tabular-nums;
}
.latest {
  color: var(--river);
}
.awaited,
.awaited strong {
  color: var(--tone);
}
.awaited strong,
b {
  font-weight: 650;
}
@media screen and (max-width: 40rem) {
  .course {
    row-gap: var(--gap-4);
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }
}
</style>
