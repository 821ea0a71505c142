<script setup lang="ts">
import type { Addition } from '../story'
import { t } from '../words'

/** For whoever checks: what was added since the department answered may say that the work is not done. */
defineProps<{ added: Addition[] }>()
</script>

<template>
  <p v-for="each in added" :key="each.key" class="since">{{ t.addedSince(each.who) }}<strong>{{ each.text }}</strong></p>
</template>

<style scoped>
.since {
  padding: var(--gap-2) var(--gap-3);
  border-left: 6px solid var(--seal);
  background: var(--seal-pale);
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}
</style>
