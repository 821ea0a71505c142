<script setup lang="ts">
import { computed } from 'vue'
import type { VoteView } from '../../../api/types'
import { words } from '../../../words/words'
import { choiceName } from './choices'
import type { Envelope } from './envelopes'
import type { Line } from './slipEntry'
import { t } from './words'

/** What its reader has entered last, and whatever was refused. */
const props = defineProps<{ vote: VoteView; lines: Line[]; envelopes?: Envelope[] | undefined }>()
const LATEST = 8
const shown = computed(() => props.lines.filter(({ state }, index) => index < LATEST || state === 'refused'))
</script>

<template>
  <ol>
    <li v-for="line in shown" :key="line.key" :class="line.state">
      <span>{{ envelopes?.[line.number - 1]?.name ?? t.number(line.number) }}</span>
      <span>{{ choiceName(vote, line.choice) }}</span>
      <span v-if="line.state === 'refused'" class="why">{{ t.refused }}{{ words.colon }}{{ line.why }}</span>
      <span v-else class="why">{{ line.state === 'sent' ? '✓' : t.sending }}</span>
    </li>
  </ol>
</template>

<style scoped>
li {
  display: grid;
  gap: var(--gap-3);
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
  font-variant-numeric: tabular-nums;
  grid-template-columns: minmax(4.5rem, auto) minmax(4rem, 1fr) auto;
}
.why {
  color: var(--ink-soft);
  font-size: var(--size-s);
}
.refused .why {
  color: var(--seal);
  grid-column: 2 / -1;
}
</style>
