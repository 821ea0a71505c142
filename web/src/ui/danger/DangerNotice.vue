<script setup lang="ts">
import { words } from '../../words/words'
import type { Certainty } from './certainty'

defineProps<{ certainty: Certainty }>()
</script>

<template>
  <p class="danger danger-box" :data-certainty="certainty" role="status">
    {{ certainty === 'certain' ? words.dangerNow : words.dangerPossible }}
  </p>
</template>

<style scoped>
.danger {
  padding: var(--gap-2) var(--gap-4);
  color: var(--danger);
  font-weight: 650;
}
</style>
