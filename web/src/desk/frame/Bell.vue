<script setup lang="ts">
import { watch } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { unreadCount } from '../../notifications/unread'
import { t } from './words'

// A link to the user's messages, with the unread count.

const MAX_SHOWN_COUNT = 99
const { data: messagePage } = useQuery(() => url('/messages', { everything: true, limit: 1 }), {
  canWait: true,
  isPrivate: true,
})
watch(messagePage, page => {
  if (page) unreadCount.value = page.unread
})
</script>

<template>
  <a href="/messages" :aria-label="t.bell(unreadCount)" :title="t.bell(unreadCount)">
    <svg viewBox="0 0 24 24" width="22" height="22" aria-hidden="true">
      <path d="M6,17V11a6,6,0,0,1,12,0v6l2,2H4ZM10,22h4" />
    </svg>
    <span v-if="unreadCount" aria-hidden="true">
      {{ unreadCount > MAX_SHOWN_COUNT ? t.over(MAX_SHOWN_COUNT) : unreadCount }}
    </span>
  </a>
</template>

<style scoped>
a {
  display: flex;
  flex: none;
  align-items: center;
  min-width: 1.5rem;
  min-height: var(--touch);
  color: var(--ink-soft);
  text-decoration: none;
}
svg {
  fill: none;
  stroke: currentcolor;
  stroke-linejoin: round;
  stroke-width: 1.75;
}
span {
  padding: 0 0.375rem;
  border-radius: 1rem;
  background: var(--seal-pale);
  color: var(--seal);
  font-size: 0.75rem;
  font-variant-numeric: tabular-nums;
  line-height: 1.25rem;
}
</style>
