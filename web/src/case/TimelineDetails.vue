<script setup lang="ts">
import type { TimelineLine } from './timeline'

/** Shows the actor, facts and quotes of one timeline event. */
defineProps<{ line: TimelineLine }>()
</script>

<template>
  <p v-if="line.who || line.facts.length" class="facts">{{ [line.who, ...line.facts].filter(Boolean).join(' · ') }}</p>
  <p v-for="({ label, text }, index) in line.quotes" :key="index" class="quote">
    <span v-if="label" class="facts">{{ label }}</span>
    <span>{{ text }}</span>
  </p>
  <p v-if="line.link">
    <a :href="line.link.href">{{ line.link.text }}</a>
  </p>
</template>

<style scoped>
p {
  overflow-wrap: anywhere;
}
.facts {
  color: var(--ink-soft);
  font-size: var(--size-s);
}
.quote {
  white-space: pre-wrap;
}
</style>
