<script setup lang="ts">
import { computed } from 'vue'
import type { CategoryView } from '../../api/types'
import { daysBetween } from '../../time/calendar'
import { now } from '../../time/clock'
import { formatTime, formatDateTime, formatDuration } from '../../time/format'
import { nameOf } from '../../words/words'
import type { DeadlineSpan } from '../course'
import { formatTimeLeft } from '../queue/due'
import { t } from '../words'
import { t as deskWords } from './words'

/** Shows a deadline, the time remaining and the reason for it. */
const props = defineProps<{
  span: DeadlineSpan
  provisional: boolean
  /** The due date was set by the decision that the case originates from. */
  isDecided: boolean
  /** A procedure may have set its own date, which the usual limits would not explain. */
  hasOwnDates?: boolean
  category: CategoryView | undefined
  /** The deadline of the city's 12345 platform, which is shown instead if it comes first. */
  cityDueAt?: string | undefined
}>()

const MIN_BAR_FRACTION = 0.02
const due = computed(() => Math.min(props.span.due, props.cityDueAt ? Date.parse(props.cityDueAt) : Infinity))
const isCitys = computed(() => due.value < props.span.due)
const limitName = computed(() => (!props.hasOwnDates && deskWords.limits[props.span.reason]) || deskWords.limit)
const remainingMs = computed(() => due.value - now())
const isLate = computed(() => remainingMs.value < 0)
const elapsedFraction = computed(() =>
  isLate.value
    ? 1
    : Math.min(1, Math.max(MIN_BAR_FRACTION, (now() - props.span.since) / (due.value - props.span.since))),
)
const daysLeft = computed(() => daysBetween(now(), due.value))
const nearDay = computed(() => [deskWords.today, deskWords.tomorrow][daysLeft.value])
const tone = computed(() => {
  if (isLate.value) return 'late'
  return daysLeft.value ? undefined : 'wait'
})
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
  <section :data-tone="tone">
    <div class="head">
      <h3 class="soft">{{ isCitys ? deskWords.cityLimit : limitName }}</h3>
      <p class="left soft">
        {{ isLate ? deskWords.late(formatDuration(remainingMs)) : deskWords.left(formatTimeLeft(remainingMs)) }}
      </p>
    </div>
    <p class="due" :class="{ unprinted: nearDay }">{{ nearDay?.(formatTime(due)) ?? formatDateTime(due) }}</p>
    <p v-if="nearDay" class="due on-paper">{{ formatDateTime(due) }}</p>
    <div class="meter unprinted" aria-hidden="true"><i :style="{ width: `${elapsedFraction * 100}%` }" /></div>
    <p v-if="isCitys" class="soft">{{ deskWords.ownLimit(limitName, formatDateTime(span.due)) }}</p>
    <p class="soft">{{ explanation }}</p>
    <p v-if="provisional" class="soft">{{ t.provisional }}</p>
  </section>
</template>

<style scoped>
.head {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  justify-content: space-between;
  gap: 0 var(--gap-2);
}
section .head > h3.soft {
  font-size: var(--size-s);
  font-weight: 400;
}
.due {
  color: var(--tone, var(--ink));
  font-size: var(--size-xl);
  font-variant-numeric: tabular-nums;
  font-weight: 650;
  line-height: 1.35;
}
[data-tone='late'] .left {
  color: var(--tone);
  font-weight: 600;
}
.meter {
  height: 4px;
  margin: var(--gap-1) 0 var(--gap-2);
  border-radius: 2px;
  background: var(--hair);
}
.meter i {
  display: block;
  height: 100%;
  border-radius: 2px;
  background: var(--tone, var(--river));
}
@media screen {
  .on-paper {
    display: none;
  }
}
</style>
