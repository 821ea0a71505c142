<script setup lang="ts">
import type { Certainty } from './danger/certainty'
import DangerLabel from './danger/DangerLabel.vue'

/** A list row with a thumbnail, a title and a status. */
defineProps<{
  href?: string | undefined
  preview?: string | null | undefined
  title: string
  note?: string
  state: string
  tone?: 'done' | 'waits' | 'late'
  /** Set for a danger to life. */
  certainty?: Certainty | undefined
}>()
</script>

<template>
  <li>
    <component :is="href ? 'a' : 'div'" class="row" :href="href" :data-tone="tone ?? 'done'">
      <img v-if="preview" :src="preview" alt="" width="64" height="64" />
      <div v-else class="none">
        <svg viewBox="0 0 24 24" width="28" height="28" aria-hidden="true">
          <path d="M6 3h9l4 4v14H6ZM9 11h7M9 15h7" />
        </svg>
      </div>
      <div class="said">
        <p class="text">
          <slot name="title">{{ title }}</slot>
        </p>
        <p v-if="note" class="soft">{{ note }}</p>
        <p class="state">
          <DangerLabel :certainty="certainty" />
          {{ state }}
        </p>
        <slot />
      </div>
    </component>
    <slot name="actions" />
  </li>
</template>

<style scoped>
li {
  border-radius: var(--rounder);
  background: var(--paper);
}
.row {
  display: grid;
  gap: var(--gap-3);
  padding: var(--gap-3);
  grid-template-columns: 64px 1fr;
  color: inherit;
  text-decoration: none;
}
img,
.none {
  width: 64px;
  height: 64px;
  border-radius: var(--round);
  object-fit: cover;
}
.none {
  display: grid;
  background: var(--sunk);
  place-items: center;
}
svg {
  fill: none;
  stroke: var(--edge);
  stroke-linejoin: round;
  stroke-width: 1.5;
}
.said {
  min-width: 0;
}
.text {
  display: -webkit-box;
  overflow: hidden;
  font-weight: 550;
  line-height: 1.5;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}
.state {
  margin-top: var(--gap-1);
  color: var(--river);
  font-size: var(--size-s);
  font-weight: 600;
}
[data-tone='waits'] .state {
  color: var(--lantern);
}
[data-tone='late'] .state {
  color: var(--seal);
}
</style>
