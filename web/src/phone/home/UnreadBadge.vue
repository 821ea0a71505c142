<script setup lang="ts">
import { watch } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import { unreadCount } from '../../notifications/unread'
import { words } from '../../words/words'

const MAX_COUNT = 99
const messagesQuery = read(() => url('/messages', { everything: true, limit: 1 }), { canWait: true, isPrivate: true })
watch(messagesQuery.answer, page => (unreadCount.value = page?.unread ?? unreadCount.value))
</script>

<template>
  <span v-if="unreadCount">
    <span class="unseen">{{ words.unread }}</span>
    {{ Math.min(unreadCount, MAX_COUNT) }}
  </span>
</template>
