<script setup lang="ts">
import { splitAtMatches } from './highlight'

/** A text in which some words stand out, such as those of a search. The words are in lower case. */
defineProps<{ text: string; words: readonly string[] }>()
</script>

<template>
  <template v-for="(piece, at) in splitAtMatches(text, words)" :key="at">
    <mark v-if="piece.isMatch">{{ piece.text }}</mark>
    <template v-else>{{ piece.text }}</template>
  </template>
</template>

<style scoped>
mark {
  background: none;
  color: var(--river);
  font-weight: 700;
}
</style>
