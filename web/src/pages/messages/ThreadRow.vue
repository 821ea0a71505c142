<script setup lang="ts">
import { Bell, FileText, HeartHandshake, Megaphone, MessageSquare, TriangleAlert, Vote } from '@lucide/vue'
import { computed, type Component } from 'vue'
import type { MessageView } from '../../api/types'
import MatterMessages from '../../notifications/MatterMessages.vue'
import { hasRole } from '../../session/session'
import { formatRelative } from '../../time/format'
import Fold from '../../ui/Fold.vue'
import ItemRow from '../../ui/ItemRow.vue'
import { inChinese, withCentre, words } from '../../words/words'
import { t } from './words'

/** One matter in the list of messages: its title, its latest news, and whether any of it is unread. */
const props = defineProps<{
  latest: MessageView
  /** Empty if the matter has no title that the user may read. */
  title: string
  /** The words of an announcement, which has no page. */
  announced?: string | null | undefined
}>()
defineEmits<{ open: [message: MessageView] }>()

/** By the first part of a message's template. */
const ICONS: Record<string, Component> = {
  case: MessageSquare,
  order: FileText,
  announcement: Megaphone,
  vote: Vote,
  election: Vote,
  care: HeartHandshake,
  watch: HeartHandshake,
  team: HeartHandshake,
}

const thread = computed(() => props.latest.thread)
const isUnread = computed(() => !!thread.value?.unread)
const isDanger = computed(() => props.latest.danger || thread.value?.danger)
const icon = computed(() => {
  if (isDanger.value) return TriangleAlert
  return thread.value?.case?.applicant_id ? FileText : (ICONS[props.latest.template.split('.')[0]!] ?? Bell)
})
/** Staff have many similar cases, so their news keeps the place and the number. */
const news = computed(() => {
  const { text_zh, text_en, thread } = props.latest
  if (thread?.title || thread?.case?.mine) return inChinese() ? thread.news_zh : thread.news_en
  return inChinese() ? withCentre(text_zh) : text_en
})
/** A resident finds the earlier messages of a case on its page. */
const hasEarlier = computed(() => (thread.value?.total ?? 1) > 1 && !(props.latest.number && hasRole('resident')))
</script>

<template>
  <li class="thread" :data-unread="isUnread || undefined" :data-danger="isDanger || undefined">
    <ItemRow
      :icon="icon"
      :icon-tone="isDanger ? 'late' : isUnread ? 'good' : undefined"
      :class="{ untitled: !title }"
      :due="formatRelative(Date.parse(latest.at))"
      @click="$emit('open', latest)"
    >
      <template #title>
        <span v-if="isUnread" class="unseen">{{ words.unread }}</span>
        <strong v-if="isDanger" class="alert">{{ words.dangerAlert }}</strong>
        {{ title || news }}
      </template>
      <template #facts>
        <span v-if="title">{{ news }}</span>
        <span v-if="announced">{{ announced }}</span>
      </template>
    </ItemRow>
    <slot />
    <Fold v-if="hasEarlier" class="earlier" :label="t.allMessages(thread!.total, thread!.unread)">
      <MatterMessages v-slot="{ message }" :matter-id="latest.case_id" :number="latest.number">
        <button v-if="message.path !== latest.path" type="button" class="button plain" @click="$emit('open', message)">
          {{ t.open }}
        </button>
      </MatterMessages>
    </Fold>
  </li>
</template>

<style scoped>
/* The time stands beside the title, so that the news has the whole width and is never cut off. */
li.thread > .item-row {
  align-items: flex-start;
  padding-block: var(--gap-3);
}
li.thread > .item-row :deep(.lines > .title) {
  grid-area: 1 / 1;
}
li.thread > .item-row :deep(.lines > .due) {
  align-self: start;
  max-width: none;
  white-space: nowrap;
  margin-top: 0.125rem;
  grid-area: 1 / 2;
}
li.thread > .item-row :deep(.lines > .facts) {
  display: grid;
  white-space: normal;
  grid-area: 2 / 1 / 3 / -1;
}
li.thread > .untitled :deep(.lines > .title) {
  display: block;
  white-space: normal;
}
[data-unread] :deep(.title) {
  font-weight: 600;
}
[data-unread] :deep(.due)::after {
  display: inline-block;
  width: 0.625rem;
  height: 0.625rem;
  margin-left: var(--gap-1);
  border-radius: 50%;
  background: var(--lantern-mark);
  content: '';
}
.alert {
  color: var(--seal);
}
.earlier {
  margin: calc(-1 * var(--gap-3)) var(--gap-4) 0 var(--indent);
  border: 0;
}
.earlier :deep(summary) {
  color: var(--ink-soft);
  font-size: var(--size-s);
  font-weight: 400;
}
</style>
