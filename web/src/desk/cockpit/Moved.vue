<script setup lang="ts">
import { formatTime } from '../../time/format'
import { toLocalDay } from '../../time/calendar'
import { localDay } from '../../time/calendar'
import type { Movement } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { formatDate } from '../../time/format'
import { shortName } from './overview'
import { t } from './words'

/** The cases that moved last. Who moved them is nobody's business here. */
defineProps<{ moved: Movement[]; isFixed?: boolean }>()

/** A time alone would pass for today's. */
const when = (at: string): string =>
  toLocalDay(at) === localDay() ? formatTime(at) : formatDate(at)
</script>

<template>
  <ul :aria-label="t.moved">
    <li v-for="each in moved" :key="each.case_id">
      <time :datetime="each.at">{{ when(each.at) }}</time><strong :class="{ done: each.step > 3 }">{{ t.step(each.step) }}</strong>
      <component :is="isFixed ? 'span' : 'a'" :href="isFixed ? undefined : `/cases/${each.case_id}`">{{ nameOfCode(each.category) || t.unsorted }}</component> · {{ shortName(each.community) }}
    </li>
  </ul>
</template>

<style scoped>
li {
  overflow: hidden;
  font-size: var(--size-s);
  text-overflow: ellipsis;
  white-space: nowrap;
}
time {
  color: var(--ink-soft);
  font-variant-numeric: tabular-nums;
}
strong {
  margin: 0 0.5em;
}
.done {
  color: var(--river);
}
</style>
