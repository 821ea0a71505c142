<script setup lang="ts">
import { Siren } from '@lucide/vue'

// The tile that begins a banner of dangers. It takes its colour from the banner's certainty.
</script>

<template>
  <span class="danger-icon"><Siren /></span>
</template>

<style scoped>
.danger-icon {
  display: grid;
  place-items: center;
  width: 2rem;
  height: 2rem;
  border-radius: var(--round);
  background: var(--danger);
  color: var(--paper);
}
</style>
