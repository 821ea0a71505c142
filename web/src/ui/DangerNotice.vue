<script setup lang="ts">
import { words } from '../words/words'
</script>

<template>
  <p class="danger" role="status">{{ words.dangerNow }}</p>
</template>

<style scoped>
.danger {
  padding: var(--gap-2) var(--gap-4);
  border-left: 6px solid var(--seal);
  background: var(--seal-pale);
  color: var(--seal);
  font-weight: 650;
}
</style>
