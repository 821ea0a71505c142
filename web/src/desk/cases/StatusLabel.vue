<script setup lang="ts">
export type Tone = 'error' | 'waiting' | 'active' | 'neutral'
defineProps<{ tone: Tone }>()
</script>

<template>
  <span :data-tone="tone"><slot /></span>
</template>

<style scoped>
span {
  display: inline-block;
  flex: none;
  padding: 0 0.375rem;
  border-radius: 4px;
  background: var(--sunk);
  color: var(--ink-soft);
  font-size: var(--size-s);
  font-weight: 550;
}
[data-tone='error'] {
  background: var(--seal-pale);
  color: var(--seal);
}
[data-tone='waiting'] {
  background: var(--lantern-pale);
  color: var(--lantern);
}
[data-tone='active'] {
  background: var(--river-pale);
  color: var(--river-deep);
}
</style>
