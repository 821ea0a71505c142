<script setup lang="ts">
import type { Addition } from '../timeline'
import { t } from '../words'

/** Shows the checker what was added after the result, because it may dispute the work. */
defineProps<{ added: Addition[] }>()
</script>

<template>
  <p v-for="addition in added" :key="addition.key" class="since">
    <span>{{ t.addedSince(addition.who) }}</span>
    <strong>{{ addition.text }}</strong>
  </p>
</template>

<style scoped>
.since {
  padding: var(--gap-2) var(--gap-3);
  border-left: 6px solid var(--seal);
  background: var(--seal-pale);
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}
</style>
