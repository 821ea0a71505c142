<script setup lang="ts">
import { ChevronRight } from '@lucide/vue'
import { computed, defineAsyncComponent, ref } from 'vue'
import { Letterhead } from '../district/lazyLetterhead'
import { path } from '../router/router'
import { hasRole } from '../session/session'
import SessionEnded from '../session/SessionEnded.vue'
import { useNow } from '../time/clock'
import { formatDate, formatFullDateTime, formatTime, formatWeekday } from '../time/format'
import { useKeys } from '../ui/keys'
import Sheet from '../ui/Sheet.vue'
import Tabs from '../ui/Tabs.vue'
import './desk.css'
import { findSection, listTabs } from './desks'
import { useDeskRoom } from './frame/room'
import Sidebar from './frame/Sidebar.vue'
import { t } from './frame/words'
import SearchBox from './search/SearchBox.vue'

/** What surrounds every desk page: the sidebar, the search and the tabs of its section. The page fills the rest. */
const props = defineProps<{
  /** Left out by a page that has a main heading of its own. */
  title?: string
  /** The breadcrumbs below the section, ending with the page itself. */
  trail?: readonly { name: string; to?: string | undefined }[] | undefined
}>()
defineSlots<{
  /** Controls of the whole page, beside the tabs. */
  tools?(): unknown
  default?(): unknown
}>()

const Help = defineAsyncComponent(() => import('./frame/Help.vue'))
const PendingDangers = defineAsyncComponent(() => import('../danger/PendingDangers.vue'))
const Proposals = defineAsyncComponent(() => import('./incidents/running/Proposals.vue'))
const Restored = defineAsyncComponent(() => import('../session/restore/Restored.vue'))

const CLOCK_TICK_MS = 10_000
const address = path.value.replace(/\/$/, '')
const section = findSection(address)
const tabs = computed(() =>
  (section ? listTabs(section) : []).map(({ name, to }) => ({ value: to, to, name: t.desks[name] })),
)
const showsTabs = computed(
  () => !props.trail?.length && tabs.value.length > 1 && tabs.value.some(({ to }) => to === address),
)
const steps = computed(() => {
  const start = section && { name: t.sections[section], to: tabs.value[0]?.to }
  if (!props.trail?.length) return [{ name: start?.name ?? props.title ?? '', to: undefined }]
  return start && start.name !== props.trail[0]!.name ? [start, ...props.trail] : props.trail
})
const time = useNow(CLOCK_TICK_MS)
const isHelpOpen = ref(false)
useKeys([{ keys: ['?'], name: () => t.help, handler: () => (isHelpOpen.value = true) }])
useDeskRoom()

// Send pending triage decisions now, not when the next report is opened.
if (hasRole('dispatcher'))
  void import('../case/centre/triageDecisions').then(({ resumeDecisions }) => resumeDecisions())
</script>

<template>
  <div class="desk">
    <Sidebar class="side unprinted" :section="section" @help="isHelpOpen = true" />
    <header class="top unprinted">
      <ol class="trail" :aria-label="t.trail">
        <li v-for="({ name, to }, index) in steps" :key="index">
          <ChevronRight v-if="index" />
          <a v-if="to && index < steps.length - 1" :href="to">{{ name }}</a>
          <b v-else>{{ name }}</b>
        </li>
      </ol>
      <SearchBox />
      <time class="soft">{{ formatDate(time) }} {{ formatWeekday(time) }} {{ formatTime(time) }}</time>
    </header>
    <div>
      <SessionEnded />
      <Restored />
      <PendingDangers v-if="hasRole('dispatcher')" />
      <Proposals v-if="hasRole('dispatcher')" />
      <div :class="{ 'with-tools': $slots.tools }">
        <Tabs v-if="showsTabs" class="section-tabs unprinted" :model-value="address" :tabs="tabs" :label="t.pages" />
        <section v-if="$slots.tools" class="tools wrap unprinted" :aria-label="t.tools"><slot name="tools" /></section>
      </div>
    </div>
    <main>
      <h1 v-if="title" class="unseen">{{ title }}</h1>
      <div v-if="title && section === 'figures'" class="paper-head only-printed">
        <Letterhead />
        <b>{{ title }}</b>
        <span>{{ formatFullDateTime(time) }}</span>
      </div>
      <slot />
    </main>
    <Sheet v-model="isHelpOpen" :title="t.help"><Help /></Sheet>
  </div>
</template>

<style scoped>
.desk {
  display: grid;
  min-height: calc(100vh - var(--above));
  background: var(--paper);
  grid-template: auto auto auto 1fr / minmax(0, 1fr);
}
.top {
  display: grid;
  align-items: center;
  padding: var(--gap-2) var(--pad);
  border-bottom: 1px solid var(--line);
  gap: var(--gap-2) 0;
  grid-template-columns: minmax(0, 1fr);
}
.trail,
.trail li {
  display: flex;
  align-items: center;
  gap: 0.375rem;
  min-width: 0;
  color: var(--ink-soft);
}
.trail {
  padding-right: var(--gap-3);
}
.trail li:first-child,
.trail li:last-child {
  flex-shrink: 0;
  max-width: 100%;
}
.trail a,
.trail b {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.trail a {
  color: inherit;
  text-decoration: none;
}
.trail a:hover {
  text-decoration: underline;
}
.trail b {
  color: var(--ink);
  font-weight: 600;
}
.trail li:only-child {
  font-size: var(--size-l);
}
time {
  display: none;
  font-variant-numeric: tabular-nums;
  text-align: right;
}
.section-tabs {
  padding: 0 var(--pad);
}
.with-tools {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  padding-top: var(--gap-2);
}
.with-tools .section-tabs {
  border-bottom: 0;
}
.tools {
  align-items: center;
  justify-content: flex-end;
  padding: 0 var(--pad);
  margin-left: auto;
}
main {
  min-height: 0;
}
@media screen and (min-width: 60rem) {
  .desk {
    height: calc(100vh - var(--above));
    grid-template: 3.5rem auto minmax(0, 1fr) / var(--side) minmax(0, 1fr);
  }
  .side {
    grid-row: 1 / -1;
  }
  .top {
    grid-template-columns: var(--list) minmax(0, 1fr) var(--rail);
  }
  time {
    display: block;
  }
  main {
    position: relative;
    overflow: auto;
  }
}
@media print {
  .desk {
    display: block;
    min-height: 0;
  }
  .paper-head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding: 0 var(--gap-4);
  }
  .paper-head b {
    font-size: 16pt;
  }
}
</style>
