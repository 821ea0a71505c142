<script setup lang="ts">
import { formatDateTime } from '../time/format'
import type { Addition } from './timeline'
import { t } from './words'

/** Lists the answers and additions to a report. */
defineProps<{ added: Addition[] }>()
defineSlots<{ default?(addition: { text: string }): unknown }>()
</script>

<template>
  <ul v-if="added.length" class="added">
    <li v-for="addition in added" :key="addition.key">
      <p class="soft">
        {{ addition.who }} · {{ formatDateTime(addition.at) }} ·
        {{ addition.question ? t.answerTo(addition.question) : t.deeds.add_text }}
      </p>
      <p>{{ addition.text }}</p>
      <slot :text="addition.text" />
    </li>
  </ul>
</template>

<style scoped>
.added {
  display: grid;
  gap: var(--gap-2);
  padding: var(--gap-2) var(--gap-3);
  border-left: 4px solid var(--lantern);
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}
</style>
