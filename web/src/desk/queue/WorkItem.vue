<script setup lang="ts">
import { computed } from 'vue'
import { MAX_HEADING_LENGTH, firstSentence } from '../../case/course'
import { t } from './words'

/** The layout of a work item: details on the left, actions (slot `now`) on the right or, on narrow screens, first. */
const props = defineProps<{ number: string; title: string; about?: string }>()

const isTitleLong = computed(() => props.title.length > MAX_HEADING_LENGTH)
</script>

<template>
  <article>
    <header>
      <p class="soft number">{{ number }}</p>
      <h2>{{ isTitleLong ? firstSentence(title) : title }}</h2>
      <p v-if="about" class="soft">{{ about }}</p>
    </header>
    <section class="now" :aria-label="t.now"><slot name="now" /></section>
    <div class="facts">
      <p v-if="isTitleLong" class="whole">{{ title }}</p>
      <slot />
    </div>
  </article>
</template>

<style scoped>
article {
  display: grid;
  gap: var(--gap-6);
  padding: 0 var(--gap-4) var(--gap-8);
  grid-template-columns: minmax(0, 1fr);
}
h2 {
  margin: var(--gap-1) 0;
  font-size: var(--size-xl);
}
h2,
.whole {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.number {
  font-variant-numeric: tabular-nums;
}
.now,
.facts {
  display: grid;
  align-content: start;
  gap: var(--gap-4);
  min-width: 0;
}
.now :deep(h3),
.facts :deep(h3) {
  margin: 0;
  font-size: var(--size-m);
}
.now:empty {
  display: none;
}
@media (min-width: 75rem) {
  article {
    max-width: 68rem;
    margin: 0 auto;
    padding: var(--gap-8);
    gap: var(--gap-6) var(--gap-8);
    grid-template-columns: minmax(0, 1fr) 19rem;
  }
  header {
    grid-column: 1 / -1;
  }
  .now {
    grid-column: 2;
    grid-row: 2;
  }
  .facts {
    grid-column: 1;
    grid-row: 2;
  }
}
@media (min-width: 60rem) and (max-width: 74.99rem) {
  article {
    padding: var(--gap-6);
  }
}
</style>
