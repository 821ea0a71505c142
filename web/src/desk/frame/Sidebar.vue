<script setup lang="ts">
import { Bell, ChartColumn, CircleQuestionMark, FolderOpen, Inbox, Settings, SquarePen, Users, Vote } from '@lucide/vue'
import { computed, watch } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { district, readDistrict } from '../../district/district'
import { nameOfCode, readNames } from '../../district/names'
import { unreadCount } from '../../notifications/unread'
import { path } from '../../router/router'
import { account } from '../../session/session'
import { nameOf, words } from '../../words/words'
import { findHome, listSections, type SectionName } from '../desks'
import { useTodoCount } from '../inbox/count'
import { t } from './words'

/** The desk's navigation. `section` is the one that the open page belongs to. */
defineProps<{ section: SectionName | undefined }>()
const emit = defineEmits<{ help: [] }>()

const ICONS = {
  todo: Inbox,
  intake: SquarePen,
  cases: FolderOpen,
  residents: Users,
  decisions: Vote,
  figures: ChartColumn,
  settings: Settings,
}
const MAX_SHOWN_COUNT = 99
const sections = computed(listSections)
const todoCount = useTodoCount()
const { data: messagePage } = useQuery(() => url('/messages', { everything: true, limit: 1 }), {
  canWait: true,
})
watch(messagePage, page => {
  if (page) unreadCount.value = page.unread_threads ?? 0
})
if (!district.value) readDistrict().catch(() => {})
void readNames()

/** Where the user works, or else their role. */
const post = computed(() => {
  const { grid, community, department, roles = [] } = account.value ?? {}
  const place = grid ?? community ?? department
  return place ? nameOfCode(place) : words.roles[roles[0] as keyof typeof words.roles]
})
const shownCount = computed(() => (unreadCount.value > MAX_SHOWN_COUNT ? t.over(MAX_SHOWN_COUNT) : unreadCount.value))
</script>

<template>
  <nav :aria-label="t.desk">
    <a class="brand" :href="findHome()">
      <img src="/icon.svg" alt="" width="28" height="28" />
      <b class="word">{{ words.qiaotou }}</b>
      <span class="word soft">{{ nameOf(district ?? undefined) }}</span>
    </a>
    <a
      v-for="{ name, to } in sections"
      :key="name"
      class="entry"
      :href="to"
      :title="t.sections[name]"
      :aria-current="name === section ? 'page' : undefined"
    >
      <component :is="ICONS[name]" />
      <span class="word">{{ t.sections[name] }}</span>
      <span v-if="name === 'todo' && todoCount?.waiting" class="number badge">{{ todoCount.waiting }}</span>
    </a>
    <a
      class="entry foot"
      href="/messages"
      :title="words.messages"
      :aria-label="t.bell(shownCount)"
      :aria-current="path === '/messages' ? 'page' : undefined"
    >
      <Bell />
      <span class="word">{{ words.messages }}</span>
      {{ ' ' }}
      <span v-if="unreadCount" class="number soft">
        {{ shownCount }}
      </span>
    </a>
    <button type="button" class="entry" :title="t.help" @click="emit('help')">
      <CircleQuestionMark />
      <span class="word">{{ t.help }}</span>
    </button>
    <a class="who" href="/me" :title="account?.display_name">
      <span class="face" aria-hidden="true">{{ [...(account?.display_name ?? '')][0] }}</span>
      <span class="word">
        <b>{{ account?.display_name }}</b>
        <span v-if="post !== account?.display_name" class="soft">{{ post }}</span>
      </span>
    </a>
  </nav>
</template>

<style scoped>
nav {
  display: flex;
  flex-wrap: wrap;
  gap: 2px;
  padding: var(--gap-2) var(--gap-3);
  background: var(--ground);
}
.brand,
.entry,
.who {
  position: relative;
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--gap-2);
  color: inherit;
  text-decoration: none;
}
.brand {
  display: none;
}
.brand b {
  flex: none;
  font-size: var(--size-l);
}
.entry {
  min-height: var(--touch);
  padding: 0 0.625rem;
  border: 0;
  border-radius: var(--round);
  background: none;
  text-align: left;
  cursor: pointer;
}
.entry .lucide {
  width: 1.125rem;
  height: 1.125rem;
  color: var(--ink-soft);
}
.entry:hover {
  background: var(--sunk);
}
.entry[aria-current] {
  background: var(--paper);
  box-shadow: 0 0 0 1px var(--line);
  color: var(--river-deep);
  font-weight: 600;
}
.entry[aria-current] .lucide {
  color: var(--river);
}
.number {
  min-width: 1.25rem;
  margin-left: auto;
  font-variant-numeric: tabular-nums;
  line-height: 1.25rem;
  text-align: center;
}
.badge {
  padding: 0 0.375rem;
  border-radius: 0.625rem;
  background: var(--river);
  color: var(--on-river);
  font-size: 0.75rem;
  font-weight: 600;
}
.who {
  max-width: 100%;
  min-height: var(--touch);
  padding-left: 3px;
  line-height: 1.35;
}
.word,
.who .word > * {
  display: block;
  min-width: 0;
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.face {
  display: grid;
  flex: none;
  place-items: center;
  width: 2rem;
  height: 2rem;
  border-radius: 50%;
  background: var(--river-pale);
  color: var(--river-deep);
  font-size: var(--size-s);
  font-weight: 600;
}
@media (min-width: 60rem) {
  nav {
    flex-flow: column nowrap;
    padding: 0 var(--gap-3) var(--gap-3);
    overflow: hidden auto;
    border-right: 1px solid var(--line);
  }
  .brand {
    display: flex;
    height: 3.5rem;
    margin-bottom: var(--gap-2);
    padding: 0 0.375rem;
  }
  .entry {
    gap: var(--gap-3);
  }
  .foot {
    margin-top: auto;
  }
  .who {
    margin-top: var(--gap-2);
    padding-top: var(--gap-3);
    border-top: 1px solid var(--line);
  }
}
/* Only the icons have room. The words stay for screen readers. */
@media (min-width: 60rem) and (max-width: 79.99rem) {
  .word {
    position: absolute;
    width: 1px;
    height: 1px;
    clip-path: inset(50%);
  }
  .number {
    position: absolute;
    top: -0.375rem;
    right: -0.5rem;
  }
}
/* In a row above the page, only the sections keep their words. */
@media (max-width: 59.99rem) {
  .foot .word,
  button .word,
  .who .word {
    position: absolute;
    width: 1px;
    height: 1px;
    clip-path: inset(50%);
  }
}
</style>
