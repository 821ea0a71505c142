<script setup lang="ts">
import { formatDateTime } from '../../time/format'
import { acknowledge, unreadRestore } from './restore'
import { t } from './words'
</script>

<template>
  <div v-if="unreadRestore" class="restored unprinted" role="status">
    <p>
      <strong>{{ t.restored(formatDateTime(unreadRestore.restored_at)) }}</strong>
      {{ unreadRestore.known_until ? t.lostSince(formatDateTime(unreadRestore.known_until)) : t.lost }}
    </p>
    <button type="button" class="button" @click="acknowledge">{{ t.understood }}</button>
  </div>
</template>

<style scoped>
.restored {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-2) var(--gap-4);
  padding: var(--gap-2) var(--gap-4);
  background: var(--lantern-pale);
  color: var(--lantern);
}
p {
  flex: 1 1 14rem;
}
</style>
