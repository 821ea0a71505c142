<script setup lang="ts">
import { defineAsyncComponent, watch } from 'vue'
import { callerId } from '../api/call'
import { api } from '../api/client'
import { useQuery, useListQuery } from '../api/query'
import { url } from '../api/routes'
import type { MessageView } from '../api/types'
import { unreadCount } from '../notifications/unread'
import PhoneFrame from '../phone/Frame.vue'
import { navigate, hasDesk, wideScreen } from '../router/router'
import { hasRole } from '../session/session'
import { localKeys } from '../storage/store'
import { formatRelative } from '../time/format'
import Listing from '../ui/Listing.vue'
import { inChinese, words } from '../words/words'

const isAtDesk = hasDesk.value && wideScreen.matches
const Frame = isAtDesk ? defineAsyncComponent(() => import('../desk/frame/MessagesFrame.vue')) : PhoneFrame

const messagesQuery = useListQuery(url('/messages', { everything: true }))
watch(messagesQuery.data, page => (unreadCount.value = page?.unread ?? unreadCount.value))
const announcements = hasRole('resident') ? useQuery(() => '/announcements').data : null

/** Return the text, or closing note, of the announcement that a message is about. `case_id` holds its id. */
function announcementText({ case_id, template }: MessageView): string | null | undefined {
  const announcement = announcements?.value?.items.find(each => each.announcement_id === case_id)
  return template.endsWith('over') ? announcement?.ending : announcement?.text
}

/** Mark a message as read and open what it is about. */
async function openMessage(message: MessageView) {
  const markingRead = message.read ? null : api.post(url('/messages/{message_id}/read', message), {}).catch(() => {})
  if (message.path) return navigate(message.path)
  if (message.template === 'vote.result_published') {
    // Somebody who voted on this device wants to check their ballot first.
    const receipts = await localKeys(`ballot ${callerId()} ${message.vote_id}`)
    return navigate(`/${receipts.length ? 'votes' : 'recount'}/${message.vote_id}`)
  }
  if (message.vote_id && hasRole('resident')) return navigate(`/votes/${message.vote_id}`)
  if (message.template.startsWith('update.')) return navigate(hasRole('clerk') ? '/desk#register_update' : '/residents')
  if (message.template === 'week.figures') return navigate('/cockpit/review')
  if (message.template.startsWith('care.')) return navigate('/today')
  if (message.template.startsWith('team.')) return navigate('/volunteers')
  if (message.template.startsWith('watch.')) return navigate('/watches')
  if (!message.number) return void markingRead?.then(messagesQuery.refresh)
  const isCommunityOrder = message.template.startsWith('order.') && (hasRole('clerk') || hasRole('committee'))
  if (!hasRole('department') && !isCommunityOrder) return navigate(`/cases/${message.case_id}`)
  const orders = await api.get(url('/department/orders', { limit: 1, case_id: message.case_id })).catch(() => null)
  navigate(orders?.items[0] ? `/orders/${orders.items[0].order_id}` : '/')
}
</script>

<template>
  <Frame>
    <h1 v-if="!isAtDesk">{{ words.messages }}</h1>
    <Listing :query="messagesQuery" :empty="!messagesQuery.data.value?.items.length" :empty-text="words.noMessages">
      <ul :class="{ 'item-rows': isAtDesk }">
        <li
          v-for="message in messagesQuery.data.value?.items"
          :key="message.message_id"
          :data-unread="!message.read || undefined"
          :data-danger="message.danger || undefined"
        >
          <button type="button" @click="openMessage(message)">
            <span v-if="!message.read" class="unseen">{{ words.unread }}</span>
            <strong v-if="message.danger">{{ words.dangerAlert }}</strong>
            <span class="text">{{ inChinese() ? message.text_zh : message.text_en }}</span>
            <span v-if="announcementText(message)">{{ announcementText(message) }}</span>
            <time class="soft">{{ formatRelative(Date.parse(message.at)) }}</time>
          </button>
        </li>
      </ul>
    </Listing>
  </Frame>
</template>

<style scoped src="../phone/rows.css" />
<style scoped>
button {
  display: grid;
  gap: var(--gap-1);
  width: 100%;
  min-height: var(--touch);
  padding: var(--gap-3) var(--gap-4);
  border: 0;
  border-left: 3px solid transparent;
  border-radius: var(--round);
  background: var(--paper);
  text-align: left;
  cursor: pointer;
}
[data-unread] button {
  border-left-color: var(--lantern);
}
[data-unread] .text {
  font-weight: 600;
}
[data-danger] button {
  border-left-color: var(--seal);
  background: var(--seal-pale);
}
strong {
  color: var(--seal);
  font-size: var(--size-s);
}
.item-rows {
  gap: 0;
}
.item-rows button {
  align-items: baseline;
  padding: var(--gap-3);
  border: 0;
  gap: 0 var(--gap-3);
  grid-template-columns: auto minmax(0, 1fr) auto;
}
.item-rows button:hover {
  background: var(--ground);
}
/* The dot of an unread message. */
.item-rows button::before {
  width: 0.5rem;
  height: 0.5rem;
  border-radius: 50%;
  content: '';
}
.item-rows [data-unread] button::before {
  background: var(--lantern-mark);
}
.item-rows button > * {
  grid-column: 2;
}
.item-rows button > time {
  grid-area: 1 / 3;
}
</style>
