<script setup lang="ts">
import { computed } from 'vue'
import type { CategoryView } from '../api/types'
import { now } from '../time/clock'
import { formatTime, formatDate, formatDuration, formatWeekday } from '../time/format'
import { nameOf } from '../words/words'
import type { Span } from './course'
import { t } from './words'

/** How much time is left, until when, and why. */
const props = defineProps<{
  span: Span
  provisional: boolean
  isDecided: boolean
  category: CategoryView | undefined
}>()

const LEAST_SHOWN = 0.02
const left = computed(() => props.span.due - now())
const isLate = computed(() => left.value < 0)
const gone = computed(() =>
  Math.min(1, Math.max(LEAST_SHOWN, (now() - props.span.since) / (props.span.due - props.span.since))),
)
const due = computed(() => new Date(props.span.due).toISOString())
const why = computed(() => {
  if (props.isDecided && props.span.reason === 'initial') return t.asDecided
  const [, number, unit] = /^(\d+)(\w+)$/.exec(props.category?.limit ?? '') ?? []
  const isOwn = props.span.reason === 'initial' && number && unit
  return isOwn ? t.limit(nameOf(props.category), t.within(number, unit)) : t.because[props.span.reason]
})
</script>

<template>
  <section :class="{ late: isLate }">
    <h3>{{ isLate ? t.late : t.timeLeft }}</h3>
    <p class="left">{{ formatDuration(left) }}</p>
    <div class="span unprinted" aria-hidden="true"><i :style="{ width: `${gone * 100}%` }" /></div>
    <p><strong>{{ t.due(formatDate(due), formatWeekday(due), formatTime(due)) }}</strong></p>
    <p class="soft">{{ why }}</p>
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
