<script setup lang="ts">
import { computed } from 'vue'
import type { CategoryView } from '../api/types'
import { now } from '../time/clock'
import { formatTime, formatDate, formatDuration, formatWeekday } from '../time/format'
import { nameOf } from '../words/words'
import type { DeadlineSpan } from './course'
import { t } from './words'

/** Shows a deadline, the time remaining and the reason for it. */
const props = defineProps<{
  span: DeadlineSpan
  provisional: boolean
  /** The due date was set by the decision that the case originates from. */
  isDecided: boolean
  /** A procedure may have set its own date, which the usual limits would not explain. */
  hasOwnDates?: boolean
  category: CategoryView | undefined
}>()

const MIN_BAR_FRACTION = 0.02
const remainingMs = computed(() => props.span.due - now())
const isLate = computed(() => remainingMs.value < 0)
const elapsedFraction = computed(() =>
  Math.min(1, Math.max(MIN_BAR_FRACTION, (now() - props.span.since) / (props.span.due - props.span.since))),
)
const explanation = computed(() => {
  if (props.isDecided && props.span.reason === 'initial') return t.asDecided
  if (
    props.hasOwnDates &&
    ['reported', 'initial', 'awaiting_reporter', 'answered', 'checked', 'rework'].includes(props.span.reason)
  )
    return ''
  const [, number, unit] = /^(\d+)(\w+)$/.exec(props.category?.limit ?? '') ?? []
  const usesCategoryLimit = props.span.reason === 'initial' && number && unit
  return usesCategoryLimit ? t.limit(nameOf(props.category), t.within(number, unit)) : t.because[props.span.reason]
})
</script>

<template>
  <section :class="{ late: isLate }">
    <h3>{{ isLate ? t.late : t.timeLeft }}</h3>
    <p class="left">{{ formatDuration(remainingMs) }}</p>
    <div class="span unprinted" aria-hidden="true"><i :style="{ width: `${elapsedFraction * 100}%` }" /></div>
    <p>
      <strong>{{ t.due(formatDate(span.due), formatWeekday(span.due), formatTime(span.due)) }}</strong>
    </p>
    <p class="soft">{{ explanation }}</p>
    <p v-if="provisional" class="soft">{{ t.provisional }}</p>
  </section>
</template>

<style scoped>
.left {
  font-size: 2.25rem;
  font-variant-numeric: tabular-nums;
  font-weight: 650;
  line-height: 1.25;
}
.span {
  height: 6px;
  margin: var(--gap-2) 0 var(--gap-3);
  border-radius: 3px;
  background: var(--line);
}
.span i {
  display: block;
  height: 100%;
  border-radius: 3px;
  background: var(--river);
}
.late .left,
.late h3 {
  color: var(--seal);
}
.late .span i {
  background: var(--seal);
}
</style>
