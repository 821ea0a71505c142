<script setup lang="ts">
import { useAction } from '../../api/action'
import { refreshAll } from '../../api/answers'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { MessagePage } from '../../api/types'
import { unread } from '../../notifications/unread'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { words } from '../../words/words'
import Frame from '../Frame.vue'
import { t } from './words'

/** What surrounds the messages at a desk, where hundreds can pile up. */
const AT_ONCE = 10
const marking = useAction()

async function markAll() {
  await marking.run(async () => {
    let cursor: string | null = null
    do {
      const page: MessagePage = await api.get(
        url('/messages', { everything: true, unread_only: true, limit: AT_ONCE, cursor }),
      )
      await Promise.all(page.items.map(each => api.post(url('/messages/{message_id}/read', each), {})))
      cursor = page.next_cursor
    } while (cursor)
  })
  refreshAll()
}
</script>

<template>
  <Frame :title="words.messages">
    <div class="messages">
      <button v-if="unread" type="button" class="button" :disabled="marking.busy" @click="markAll">{{ t.markAll }}</button>
      <ErrorMessage :error="marking.error" />
      <slot />
    </div>
  </Frame>
</template>

<style scoped>
.messages {
  max-width: 48rem;
  margin: 0 auto;
  padding: var(--gap-6) var(--gap-4);
}
</style>
