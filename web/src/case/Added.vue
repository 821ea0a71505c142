<script setup lang="ts">
import { formatDateTime } from '../time/format'
import type { Addition } from './story'
import { t } from './words'

/** Answers and additions, under the report that they complete. */
defineProps<{ added: Addition[] }>()
defineSlots<{ default?(addition: { text: string }): unknown }>()
</script>

<template>
  <ul v-if="added.length" class="added">
    <li v-for="each in added" :key="each.key">
      <p class="soft">{{ each.who }} · {{ formatDateTime(each.at) }} · {{ each.question ? t.answerTo(each.question) : t.deeds.add_text }}</p>
      <p>{{ each.text }}</p>
      <slot :text="each.text" />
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
