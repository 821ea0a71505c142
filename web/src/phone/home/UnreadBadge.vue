<script setup lang="ts">
import { watch } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import { unread } from '../../notifications/unread'
import { words } from '../../words/words'

/** The number on the tab of messages. */
const MOST = 99
const { answer } = read(() => url('/messages', { everything: true, limit: 1 }), { canWait: true, isPrivate: true })
watch(answer, page => page && (unread.value = page.unread))
</script>

<template>
  <span v-if="unread"><span class="unseen">{{ words.unread }} </span>{{ Math.min(unread, MOST) }}</span>
</template>
