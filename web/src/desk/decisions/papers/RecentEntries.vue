<script setup lang="ts">
import { computed } from 'vue'
import type { VoteView } from '../../../api/types'
import { words } from '../../../words/words'
import { choiceName } from './choices'
import type { Envelope } from './envelopes'
import type { SlipLine } from './slipEntry'
import { t } from './words'

/** Lists the clerk's latest entries, and all that the server refused. */
const props = defineProps<{ vote: VoteView; lines: SlipLine[]; envelopes?: Envelope[] | undefined }>()
const MAX_RECENT = 8
const visibleLines = computed(() => props.lines.filter(({ state }, index) => index < MAX_RECENT || state === 'refused'))
</script>

<template>
  <ol>
    <li v-for="line in visibleLines" :key="line.key" :class="line.state">
      <span>{{ envelopes?.[line.number - 1]?.name ?? t.number(line.number) }}</span>
      <span>{{ choiceName(vote, line.choice) }}</span>
      <span v-if="line.state === 'refused'" class="why">{{ t.refused }}{{ words.colon }}{{ line.error }}</span>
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
