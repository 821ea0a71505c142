<script setup lang="ts">
import { computed, watchEffect } from 'vue'
import { t } from '../../../care/words'
import { entries } from '../../../outbox/outbox'
import { MINUTE_MS } from '../../../time/clock'

// Confirms once that a new watch was saved. It needs no action, so the list has no row for it.

const RECEIPT_MS = 10 * MINUTE_MS
const lastConfirmedAt = Number(localStorage.watchConfirmedAt ?? 0)
const newWatches = computed(() =>
  entries.value.filter(
    ({ path, state, keptAt }) =>
      path === '/watches' && state === 'arrived' && keptAt > Math.max(lastConfirmedAt, Date.now() - RECEIPT_MS),
  ),
)
watchEffect(() => {
  if (newWatches.value.length) localStorage.watchConfirmedAt = Math.max(...newWatches.value.map(({ keptAt }) => keptAt))
})
</script>

<template>
  <p v-for="{ key, title } in newWatches" :key="key" class="card" role="status">{{ t.watchSaved(title) }}</p>
</template>
