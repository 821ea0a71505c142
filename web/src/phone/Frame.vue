<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { isInsideWechat } from '../lib/capabilities'
import { connection, entries, refused, resumeEntry, flushOutbox, waiting } from '../outbox/outbox'
import { deskFrame, hasDesk, path, wideScreen } from '../router/router'
import { account, hasRole, places, renewing } from '../session/session'
import { isAtRisk } from '../storage/store'
import ManualLink from '../ui/ManualLink.vue'
import { nameOf, words } from '../words/words'
import UnreadBadge from './home/UnreadBadge.vue'

/** The layout of every phone page: header, connection notices and tab bar. */
defineProps<{ back?: string; wide?: boolean }>()

const isAtDesk = hasDesk.value && wideScreen.matches
const PendingDangers = defineAsyncComponent(() => import('../danger/PendingDangers.vue'))

/** A signed-out visitor goes back to the page of the QR code that they scanned, if any. */
const visitorHomePath: string = sessionStorage.doorway ?? '/'
const unsentCount = computed(() => entries.value.filter(({ state }) => state !== 'arrived').length)
/** The key of the outbox entry that this page was opened to edit, if any. */
const editedKey: unknown = history.state?.key
const editedEntry = computed(() => refused.value.find(({ key, problem }) => key === editedKey && !problem))
const sendUnchanged = () => resumeEntry(editedEntry.value!).then(() => history.back())
const headerText = computed(() => {
  const code = account.value?.grid ?? account.value?.community
  return nameOf(places.value.find(each => each.code === code)) || account.value?.display_name
})
const offlineAdvice = computed(() => {
  if (waiting.value.length) return words.offlineKept(waiting.value.length)
  return isInsideWechat ? words.keepOpen : words.keptAll
})
const ICONS = {
  home: 'M4 11l8-7 8 7v9h-5v-6H9v6H4Z',
  report: 'M12 5v14M5 12h14',
  cases: 'M4 6h16v12H4ZM4 11h16M9 11v7',
  today: 'M5 5h14v15H5ZM5 10h14M9 3v4M15 3v4',
  orders: 'M6 4h12v16H6ZM9 9h6M9 13h6',
  decide: 'M4 12h16v8H4ZM9 12V4h6v8M8 16h8',
  records: 'M8 6h12M8 12h12M8 18h12M4 6h.01M4 12h.01M4 18h.01',
  messages: 'M4 5h16v11H9l-5 4Z',
  me: 'M12 12a4 4 0 1 0 0-8 4 4 0 0 0 0 8ZM4.5 20a7.5 7.5 0 0 1 15 0',
}
const tabs = computed(() => {
  const [first, ...others] = tabsForRole()
  return [{ name: first!, to: '/' }, ...others.map(name => ({ name, to: `/${name}` }))]
})

function tabsForRole(): (keyof typeof ICONS)[] {
  if (hasRole('department')) return ['orders', 'messages', 'me']
  if (hasRole('grid_worker')) return ['report', 'today', 'records', 'messages', 'me']
  if (hasRole('clerk') || hasRole('committee')) return ['cases', 'orders', 'messages', 'me']
  if (account.value?.by_window_code) return ['report', 'records', 'me']
  if (account.value?.guest) return ['home', 'records', 'messages', 'me']
  return hasRole('resident') ? ['home', 'decide', 'records', 'messages', 'me'] : ['cases', 'messages', 'me']
}
</script>

<template>
  <component :is="deskFrame" v-if="isAtDesk" :back="back" :wide="wide"><slot /></component>
  <div v-else class="frame" :data-wide="wide || undefined">
    <header class="place soft unprinted">
      <a v-if="back" :href="back === '/' && !account ? visitorHomePath : back" class="back">‹ {{ words.back }}</a>
      <template v-else>
        <img src="/icon.svg" alt="" width="20" height="20" />
        {{ headerText }}
      </template>
      <ManualLink v-if="connection !== 'unreachable'" />
    </header>
    <div v-if="connection === 'unreachable' || connection === 'signed-out'" class="wrap notice unprinted" role="status">
      <p v-if="connection === 'signed-out'">{{ words.signedOut }}</p>
      <p v-else>
        <strong>{{ words.offline }}</strong>
        {{ offlineAdvice }}{{ refused.length ? words.offlineHeld(refused.length) : '' }}
      </p>
      <button v-if="connection === 'signed-out'" class="button" type="button" @click="renewing = true">
        {{ words.signIn }}
      </button>
      <button v-else-if="waiting.length" class="button" type="button" @click="flushOutbox">{{ words.sendNow }}</button>
    </div>
    <div v-if="isAtRisk" class="wrap notice unprinted" role="alert">
      <p>{{ words.notStored }}</p>
    </div>
    <div v-if="editedEntry" class="wrap notice unprinted" role="status">
      <p>{{ words.held }}</p>
      <button class="button" type="button" @click="sendUnchanged">{{ words.sendUnchanged }}</button>
    </div>
    <PendingDangers v-if="hasRole('dispatcher')" />
    <main><slot /></main>
    <nav v-if="account" class="unprinted" :aria-label="words.qiaotou">
      <a v-for="tab in tabs" :key="tab.to" :href="tab.to" :aria-current="path === tab.to ? 'page' : undefined">
        <svg viewBox="0 0 24 24" width="24" height="24" aria-hidden="true"><path :d="ICONS[tab.name]" /></svg>
        {{ words.tabs[tab.name] ?? words[tab.name] }}
        <span v-if="tab.name === 'records' && unsentCount" class="count">{{ unsentCount }}</span>
        <UnreadBadge v-if="tab.name === 'messages' && !hasRole('department')" class="count" />
      </a>
    </nav>
  </div>
</template>

<style scoped>
.frame {
  max-width: 40rem;
  min-height: calc(100vh - var(--above));
  margin: 0 auto;
  padding: var(--gap-3) var(--gap-4) calc(5.5rem + env(safe-area-inset-bottom));
}
.place {
  display: flex;
  align-items: center;
  gap: var(--gap-2);
  min-height: 1.75rem;
  margin-bottom: var(--gap-3);
}
main > :deep(h1) {
  margin-bottom: var(--gap-3);
}
.back {
  margin: -0.625rem 0 -0.625rem -0.5rem;
  padding: 0.625rem 0.5rem;
  font-size: var(--size-m);
  text-decoration: none;
}
.notice {
  justify-content: space-between;
  gap: var(--gap-3);
  margin-bottom: var(--gap-4);
  padding: var(--gap-2) var(--gap-2) var(--gap-2) var(--gap-4);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--lantern);
  font-size: var(--size-s);
  line-height: 1.5;
}
.notice p {
  flex: 1 1 10rem;
}
.notice strong {
  display: block;
}
.notice .button {
  flex: none;
  border-color: transparent;
  background: none;
  color: inherit;
  text-decoration: underline;
  text-underline-offset: 0.25em;
}
nav {
  position: fixed;
  inset: auto 0 0;
  z-index: 1;
  display: flex;
  justify-content: center;
  padding-bottom: env(safe-area-inset-bottom);
  border-top: 1px solid var(--line);
  background: var(--paper);
}
nav a {
  position: relative;
  display: grid;
  flex: 1;
  gap: 2px;
  min-width: 0;
  max-width: 10rem;
  padding: var(--gap-2) 0;
  color: var(--ink-soft);
  font-size: min(0.75rem, 5.5vw);
  line-height: 1.4;
  text-align: center;
  text-decoration: none;
  justify-items: center;
}
/* Five tabs must stand side by side in any size of letters. */
nav a:lang(en) {
  font-size: min(0.75rem, 3.6vw);
}
nav [aria-current] {
  color: var(--river);
  font-weight: 650;
}
nav svg {
  fill: none;
  stroke: currentColor;
  stroke-linecap: round;
  stroke-linejoin: round;
  stroke-width: 2;
}
.count {
  position: absolute;
  top: 2px;
  right: max(0px, 50% - 32px);
  min-width: 1.6em;
  padding: 0 4px;
  border-radius: 1rem;
  background: var(--lantern);
  color: var(--paper);
  font-size: min(0.6875rem, 4.5vw);
  line-height: 1.6;
}
.frame[data-wide] {
  max-width: 80rem;
}
</style>
