<script setup lang="ts">
import { defineAsyncComponent, watch } from 'vue'
import { useListQuery } from '../api/listQuery'
import { refreshAll, useQuery } from '../api/query'
import { url } from '../api/routes'
import type { MessageView } from '../api/types'
import { useOwnTitles } from '../case/own/title'
import { markThreadRead } from '../notifications/threads'
import { unreadCount } from '../notifications/unread'
import PhoneFrame from '../phone/Frame.vue'
import { navigate, hasDesk, wideScreen } from '../router/router'
import { hasRole } from '../session/session'
import Listing from '../ui/Listing.vue'
import { words } from '../words/words'
import { findDestination } from './messages/destination'
import ThreadRow from './messages/ThreadRow.vue'

// The user's messages, with one row for each matter.

const AnnouncedUpdates = defineAsyncComponent(() => import('../incident/AnnouncedUpdates.vue'))
const isAtDesk = hasDesk.value && wideScreen.matches
const Frame = isAtDesk ? defineAsyncComponent(() => import('../desk/frame/MessagesFrame.vue')) : PhoneFrame

const threadsQuery = useListQuery(url('/messages', { everything: true, threads: true }))
watch(threadsQuery.data, page => (unreadCount.value = page?.unread_threads ?? unreadCount.value))
const announcements = hasRole('resident') ? useQuery(() => '/announcements').data : null
const titleOfCase = useOwnTitles()

function titleOf({ thread, case_id, template, at }: MessageView): string {
  const subject = thread?.case
  if (subject?.mine || subject?.excerpt || subject?.category)
    return titleOfCase({ reported_at: at, ...subject, case_id })
  return thread?.title ?? (template.startsWith('announcement.') ? words.announcement : '')
}

/** The `case_id` of a message about an announcement holds the id of that. */
const announcementOf = ({ case_id }: MessageView) =>
  announcements?.value?.items.find(each => each.announcement_id === case_id)

/** Return the text of the announcement that a message is about, and its closing note. */
function announcementText(message: MessageView): string {
  const announcement = announcementOf(message)
  const texts = new Set([announcement?.text, message.template.endsWith('over') && announcement?.ending])
  return [...texts].filter(Boolean).join(' ')
}

/** Return the incident of which a message is the latest announcement, if any. */
function incidentOf(message: MessageView): string | undefined {
  const id = announcementOf(message)?.incident_id
  const latest = id && threadsQuery.data.value?.items.find(each => announcementOf(each)?.incident_id === id)
  return latest === message ? id! : undefined
}

/** Mark a thread as read, and open what one of its messages is about. */
async function openThread(latest: MessageView, message: MessageView) {
  if (latest.thread?.unread) markThreadRead(latest).then(refreshAll, () => {})
  const destination = await findDestination(message)
  if (destination) navigate(destination)
}
</script>

<template>
  <Frame v-bind="isAtDesk ? {} : { title: words.messages }">
    <Listing :query="threadsQuery" :empty="!threadsQuery.data.value?.items.length" :empty-text="words.noMessages">
      <ul v-if="threadsQuery.data.value?.items.length" :class="isAtDesk ? 'item-rows' : 'card rows'">
        <ThreadRow
          v-for="latest in threadsQuery.data.value.items"
          :key="latest.message_id"
          :latest="latest"
          :title="titleOf(latest)"
          :announced="announcementText(latest)"
          @open="openThread(latest, $event)"
        >
          <AnnouncedUpdates v-if="incidentOf(latest)" :id="incidentOf(latest)!" />
        </ThreadRow>
      </ul>
    </Listing>
  </Frame>
</template>

<style scoped>
/* Where the text of a row begins. */
.item-rows {
  --indent: calc(2rem + 2 * var(--gap-3));
}
.rows {
  --indent: calc(min(2.5rem, 44px) + var(--gap-4) + var(--gap-3));
}
</style>
