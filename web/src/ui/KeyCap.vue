<script setup lang="ts">
import { t } from './words'

/** The key that does the same as the button that it stands on: `m`, `ctrl+enter`. `alone`: it stands on none, and is read aloud. */
defineProps<{ of: string; alone?: boolean }>()
const nameOf = (key: string): string => t.keyNames[key.toLowerCase()] ?? key.toUpperCase()
</script>

<template>
  <kbd v-for="key in of.split('+')" :key="key" :class="{ alone }" :aria-hidden="!alone">{{ nameOf(key) }}</kbd>
</template>

<style scoped>
/* Whoever works on so small a screen has no keyboard. */
@media (max-width: 59.99rem) {
  kbd:not(.alone) {
    display: none;
  }
}
</style>
