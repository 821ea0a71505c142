<script setup lang="ts">
import type { Certainty } from './certainty'

/** A banner that links to cases of danger to life. Screen readers announce it when `text` is set. */
defineProps<{ text: string; action: string; href: string; certainty: Certainty }>()
</script>

<template>
  <div aria-live="assertive" class="unprinted">
    <a v-if="text" :href="href" class="danger-box" :data-certainty="certainty">
      {{ text }} ·
      <u>{{ action }}</u>
    </a>
  </div>
</template>

<style scoped>
a {
  display: block;
  padding: var(--gap-2) var(--gap-4);
  color: var(--danger);
  font-weight: 650;
  text-decoration: none;
}
</style>
