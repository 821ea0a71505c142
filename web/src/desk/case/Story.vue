<script setup lang="ts">
import { computed } from 'vue'
import type { TimelineEntry } from '../../api/types'
import { clock, date, weekday } from '../times'
import { daysOf } from './course'
import { t } from './words'

/** Everything that has happened to a case, day by day, with what people said. */
const props = defineProps<{ entries: TimelineEntry[]; who: (entry: TimelineEntry) => string }>()

const SPOKEN = ['question', 'answer', 'afar_reason', 'text'] as const
const days = computed(() => daysOf(props.entries, date))

/** What was said; the reason of a refusal is a code, which the case itself names. */
const textOf = ({ step, detail }: TimelineEntry): string =>
  [step === 'refuse' ? '' : detail.reason, ...SPOKEN.map(name => detail[name])].filter(Boolean).join('\n')
</script>

<template>
  <section>
    <h2>{{ t.story }}</h2>
    <div v-for="entriesOfDay in days" :key="entriesOfDay[0]!.position" class="day">
      <h3>{{ date(entriesOfDay[0]!.at) }}<span class="soft">{{ weekday(entriesOfDay[0]!.at) }}</span></h3>
      <ol>
        <li v-for="entry in entriesOfDay" :key="entry.position" :class="{ unused: entry.late }">
          <time :datetime="entry.at">{{ clock(entry.at) }}</time>
          <strong>{{ t.deeds[entry.step] ?? entry.step }}</strong>
          <span>{{ who(entry) }}<template v-if="entry.late"> · {{ t.unused }}</template></span>
          <p v-if="textOf(entry)">{{ textOf(entry) }}</p>
        </li>
      </ol>
    </div>
  </section>
</template>

<style scoped>
.day {
  display: grid;
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
  grid-template-columns: 9rem minmax(0, 1fr);
}
h2 + .day {
  margin-top: var(--gap-3);
}
h3 {
  margin: 0;
  font-size: var(--size-m);
  font-weight: 600;
}
h3 .soft {
  margin-left: var(--gap-2);
  font-weight: 400;
}
li {
  display: grid;
  gap: 0 var(--gap-4);
  padding-bottom: var(--gap-1);
  grid-template-columns: 3rem 8.5rem minmax(0, 1fr);
}
time,
li span {
  color: var(--ink-soft);
  font-variant-numeric: tabular-nums;
}
strong {
  font-weight: 550;
}
li p {
  grid-column: 2 / -1;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.unused strong {
  color: var(--ink-soft);
  font-weight: 400;
}
@media (max-width: 40rem) {
  .day {
    grid-template-columns: minmax(0, 1fr);
  }
}
@media print {
  .day {
    break-inside: avoid;
  }
}
</style>
