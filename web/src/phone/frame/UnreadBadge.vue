<script setup lang="ts">
import { watch } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { unreadCount } from '../../notifications/unread'
import { words } from '../../words/words'

const MAX_COUNT = 99
const messagesQuery = useQuery(() => url('/messages', { everything: true, limit: 1 }), {
  canWait: true,
})
watch(messagesQuery.data, page => (unreadCount.value = page?.unread_threads ?? unreadCount.value))
</script>

<template>
  <span v-if="unreadCount">
    <span class="unseen">{{ words.unread }}</span>
    {{ Math.min(unreadCount, MAX_COUNT) }}
  </span>
</template>
