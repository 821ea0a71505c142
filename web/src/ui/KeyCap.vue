<script setup lang="ts">
import { t } from './words'

/** Shows a keyboard shortcut, such as `ctrl+enter`. Screen readers skip it unless it stands `alone`. */
defineProps<{ of: string; alone?: boolean }>()
const keyLabel = (key: string): string => t.keyNames[key.toLowerCase()] ?? key.toUpperCase()
</script>

<template>
  <kbd v-for="key in of.split('+')" :key="key" :class="{ alone }" :aria-hidden="!alone">{{ keyLabel(key) }}</kbd>
</template>

<style scoped>
/* Whoever works on so small a screen has no keyboard. */
@media (max-width: 59.99rem) {
  kbd:not(.alone) {
    display: none;
  }
}
</style>
