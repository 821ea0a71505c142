<script setup lang="ts">
import type { Tone } from './tone'

/** A state in a word or two. It is never a control: `Chips` filter. */
defineProps<{ tone?: Tone | undefined }>()
</script>

<template>
  <span class="state-tag" :data-tone="tone"><slot /></span>
</template>

<style scoped>
.state-tag {
  display: inline-flex;
  flex: none;
  align-items: center;
  gap: var(--gap-1);
  padding: 0 0.4375rem;
  border-radius: 0.3125rem;
  background: var(--tone-pale, var(--sunk));
  color: var(--tone, var(--ink));
  font-size: var(--size-s);
  font-weight: 400;
  line-height: 1.7;
  white-space: nowrap;
}
</style>
