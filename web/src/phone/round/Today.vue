<script setup lang="ts">
import { Camera, NotebookPen, Search } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import type { CasePage, Round } from '../../api/types'
import { todayPath } from '../../care/round/link'
import { t as round } from '../../care/round/words'
import ActiveIncidents from '../../incident/ActiveIncidents.vue'
import { refused, waiting } from '../../outbox/outbox'
import { useChoice } from '../../router/choice'
import { navigate, path } from '../../router/router'
import Restored from '../../session/restore/Restored.vue'
import { account, hasRole, places } from '../../session/session'
import { now } from '../../time/clock'
import { formatDate, formatWeekday } from '../../time/format'
import Chips from '../../ui/Chips.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import Listing from '../../ui/Listing.vue'
import { nameOf } from '../../words/words'
import Frame from '../Frame.vue'
import OutboxEntries from '../OutboxEntries.vue'
import { prefetchCases, prefetchHouseholds } from '../prefetch'
import { KINDS, type Chip } from './day/kinds'
import { getList, useLists } from './day/lists'
import RecentlyEnded from './day/RecentlyEnded.vue'
import SavedWatches from './day/SavedWatches.vue'
import Shortcuts from './day/Shortcuts.vue'
import TaskGroups from './day/TaskGroups.vue'
import { useTasks } from './day/tasks'
import { t } from './day/words'

// Everything that waits for a grid worker today, as one list.

const isWorker = hasRole('grid_worker')
const home = todayPath()
if (['/today', '/checks'].includes(path.value) && path.value !== home) navigate(home, 'replaceState')

const queries = useLists()
if (isWorker)
  for (const name of ['dangers', 'checks', 'round'] as const)
    watch(queries[name]!.data, answer => {
      if (!answer || queries[name]!.error.value) return
      void (name === 'round' ? prefetchHouseholds(answer as Round) : prefetchCases((answer as CasePage).items))
    })

const { all, today } = useTasks()
const later = computed(() => all.value.filter(each => !today.value.includes(each)))
const laterCount = computed(() => later.value.filter(({ group }) => group === 'later').length)
const { chosen: view } = useChoice()

/** The query whose state the page shows. If any list has failed, the whole day is incomplete. */
const status = computed(() => [queries.checks, queries.dangers].find(each => each?.error.value) ?? queries.round!)
const isKnown = computed(() => !!getList('round') && (!isWorker || !!getList('checks')))
const title = computed(() => (isKnown.value || today.value.length ? t.heading(today.value.length) : t.groups.today))
const subtitle = computed(() => {
  const code = account.value?.grid ?? account.value?.community
  const place = nameOf(places.value.find(each => each.code === code))
  return [`${formatDate(now())} ${formatWeekday(now())}`, place].filter(Boolean).join(' · ')
})

const chip = ref<Chip>('all')
const tasksUnder = (name: Chip) => today.value.filter(({ kind }) => name === 'all' || KINDS[kind].chip === name)
const chips = computed(() =>
  (Object.keys(t.chips) as Chip[])
    .map(value => ({ value, name: t.chips[value], count: tasksUnder(value).length }))
    .filter(({ count }) => count),
)
watch(chips, () => {
  if (!tasksUnder(chip.value).length) chip.value = 'all'
})
const written = computed(() => getList('round')?.written)
</script>

<template>
  <Frame v-if="view === 'later'" :title="t.later" :back="home">
    <div class="day">
      <TaskGroups :tasks="later" />
      <p v-if="isKnown && !later.length" class="soft">{{ t.nothingLater }}</p>
    </div>
  </Frame>
  <Frame v-else :title="title" :subtitle="subtitle">
    <template v-if="isWorker" #action>
      <a class="button plain square" href="/residents#find" :aria-label="t.findHousehold"><Search /></a>
    </template>
    <div class="day">
      <Restored />
      <Chips v-if="today.length" v-model="chip" class="kinds" :label="t.filter" :options="chips" />
      <SavedWatches />
      <OutboxEntries :entries="refused" />
      <TaskGroups :tasks="tasksUnder(chip)">
        <a v-if="later.length" :href="`${home}#later`">{{ laterCount ? t.laterCount(laterCount) : t.groups.done }}</a>
      </TaskGroups>
      <div v-if="isKnown && !today.length" class="card" data-empty>
        <p>{{ t.nothingToday }}</p>
        <a v-if="later.length" :href="`${home}#later`">{{ laterCount ? t.laterCount(laterCount) : t.groups.done }}</a>
      </div>
      <Listing v-if="!isKnown || status.error.value" :query="status" :empty="false" empty-text="" />
      <p v-if="written?.entries" class="soft">{{ round.done(written) }}</p>
      <ActiveIncidents :place="account?.further_grids?.length ? account.community : account?.grid" />
      <PageSection v-if="waiting.length" :heading="t.unsent" :note="String(waiting.length)">
        <OutboxEntries :entries="waiting" />
      </PageSection>
      <RecentlyEnded />
      <Shortcuts />
    </div>
    <template #bar>
      <a class="button" href="/diary/new">
        <NotebookPen />
        {{ round.write }}
      </a>
      <a v-if="isWorker" class="button main" href="/report">
        <Camera />
        {{ t.report }}
      </a>
    </template>
  </Frame>
</template>

<style scoped>
.day {
  display: grid;
  gap: var(--gap-4);
  grid-template-columns: minmax(0, 1fr);
}
.day a:not(.button) {
  text-decoration: none;
}
/* One line that scrolls, so that the list starts at the same height on every day. */
.day > .kinds {
  flex-wrap: nowrap;
  margin: 0 calc(-1 * var(--gap-4));
  padding: 0 var(--gap-4);
  overflow-x: auto;
}
.kinds :deep(button) {
  flex: none;
  outline-offset: -3px;
}
.kinds :deep([aria-pressed='false']) {
  background: var(--paper);
}
</style>
