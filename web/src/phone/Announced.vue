<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../api/answers'
import { since } from '../words/time'
import { words } from '../words/words'

/** On the first page: what was announced for where one lives, until it is over. */
const { answer } = read(() => '/announcements')
const running = computed(() => answer.value?.items.filter(each => !each.ended_at) ?? [])
</script>

<template>
  <div aria-live="polite">
    <p v-for="each in running" :key="each.announcement_id" :class="{ danger: each.danger }">
      <strong>{{ each.danger ? words.warning : words.announcement }} · {{ since(Date.parse(each.made_at)) }}</strong>{{ each.text }}
    </p>
  </div>
</template>

<style scoped>
p {
  margin-bottom: var(--gap-4);
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--rounder);
  background: var(--lantern-pale);
  overflow-wrap: anywhere;
  white-space: pre-line;
}
strong {
  display: block;
  color: var(--lantern);
  font-size: var(--size-s);
}
.danger {
  background: var(--seal-pale);
}
.danger strong {
  color: var(--seal);
}
</style>
