<script setup lang="ts">
import { computed } from 'vue'
import { errorMessage } from '../api/action'
import { isFinalRefusal, Problem } from '../api/call'
import type { ListQuery } from '../api/listQuery'
import type { Query } from '../api/query'
import { formatDateTime } from '../time/format'
import { words } from '../words/words'

/** Wraps a list with its loading, stale, empty and error states. */
const { query } = defineProps<{
  /** The result of `read()` or `readList()`. */
  query: Query<unknown> & Partial<ListQuery<unknown>>
  empty: boolean
  /** The text to show if the list is `empty`. */
  emptyText: string
}>()
const refusal = computed(() => (query.error.value instanceof Problem ? errorMessage(query.error.value) : ''))
</script>

<template>
  <p v-if="query.error.value && query.at.value" class="soft" role="status">
    {{ words.asOf(formatDateTime(query.at.value), refusal) }}
  </p>
  <slot />
  <div v-if="!query.data.value" class="aside" role="status">
    <template v-if="query.error.value">
      <p>{{ refusal || words.unreachable }}</p>
      <button v-if="!isFinalRefusal(query.error.value)" type="button" class="button" @click="query.refresh">
        {{ words.tryAgain }}
      </button>
    </template>
    <p v-else>{{ words.loading }}</p>
  </div>
  <p v-else-if="empty" class="aside" data-empty>{{ emptyText }}</p>
  <p v-else-if="query.hasMore?.()" class="aside more">
    <button type="button" class="button" @click="query.more?.()">{{ words.showMore }}</button>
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
