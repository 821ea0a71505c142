<script setup lang="ts">
import { computed } from 'vue'
import { errorMessage } from '../api/action'
import type { List, Reading } from '../api/answers'
import { isFinalRefusal, Problem } from '../api/call'
import { formatDateTime } from '../time/format'
import { words } from '../words/words'

/** Wraps a list with its loading, stale, empty and error states. */
const { reading } = defineProps<{
  /** The result of `read()` or `readList()`. */
  reading: Reading<unknown> & Partial<List<unknown>>
  empty: boolean
  /** The text to show if the list is `empty`. */
  nothing: string
}>()
const refusal = computed(() => (reading.problem.value instanceof Problem ? errorMessage(reading.problem.value) : ''))
</script>

<template>
  <p v-if="reading.problem.value && reading.at.value" class="soft" role="status">
    {{ words.asOf(formatDateTime(reading.at.value), refusal) }}
  </p>
  <slot />
  <div v-if="!reading.answer.value" class="aside" role="status">
    <template v-if="reading.problem.value">
      <p>{{ refusal || words.unreachable }}</p>
      <button v-if="!isFinalRefusal(reading.problem.value)" type="button" class="button" @click="reading.refresh">
        {{ words.tryAgain }}
      </button>
    </template>
    <p v-else>{{ words.loading }}</p>
  </div>
  <p v-else-if="empty" class="aside" data-empty>{{ nothing }}</p>
  <p v-else-if="reading.hasMore?.()" class="aside more">
    <button type="button" class="button" @click="reading.more?.()">{{ words.showMore }}</button>
  </p>
</template>

<style scoped>
.aside {
  display: grid;
  gap: var(--gap-4);
  padding: var(--gap-12) 0;
  color: var(--ink-soft);
  text-align: center;
  justify-items: center;
}
.more {
  padding: var(--gap-4) 0;
}
</style>
