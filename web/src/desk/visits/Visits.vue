<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { useListQuery } from '../../api/query'
import { filteredUrl, type Filter } from '../../api/routes'
import { stateName } from '../../district/procedures/words'
import { account, hasRole } from '../../session/session'
import { toQueueRows } from '../queue/cases'
import { useQueue } from '../queue/queue'
import Queue from '../queue/Queue.vue'
import Visit from './Visit.vue'
import { t } from './words'

const WaitingTasks = defineAsyncComponent(() => import('../tasks/WaitingTasks.vue'))
const CallBacks = defineAsyncComponent(() => import('./CallBacks.vue'))
const OverdueCanvasses = defineAsyncComponent(() => import('../canvass/OverdueCanvasses.vue'))
const Filters = defineAsyncComponent(() => import('../queue/Filters.vue'))

// 回访: the queue of results to check and reporters to call, for clerks and inspectors.

const ownCommunity = account.value?.community
const DEFAULT_FILTER = {
  follow_up: 'true',
  order: 'due',
  ...(ownCommunity && { community: ownCommunity }),
} satisfies Filter<'/cases'>
const VIEWS = { all: { name: t.views.all, parameters: DEFAULT_FILTER } }
const filter = ref<Record<string, string>>(DEFAULT_FILTER)
const casesQuery = useListQuery(() => filteredUrl('/cases', filter.value), 50)
const rows = computed(() =>
  toQueueRows(casesQuery.data.value, ({ state, category, attempts = 0 }) => {
    if (attempts) return t.tried(attempts)
    return state === 'checked' ? '' : stateName({ state, category })
  }),
)

const visit = ref<InstanceType<typeof Visit>>()
const queue = useQueue(
  () => rows.value,
  [
    { keys: ['t'], name: () => t.call, handler: () => visit.value?.reveal() },
    { keys: ['1', '2', '3', '4', '5'], name: () => t.scoreKey, handler: key => visit.value?.press(key) },
    { keys: ['0'], name: () => t.nobody, handler: key => visit.value?.press(key) },
    { keys: ['n'], name: () => t.notSolved, handler: key => visit.value?.press(key) },
  ],
)
const { selectedKey, notice } = queue
queue.resetOnChange(() => filter.value)

function onDone(message: string) {
  notice.value = message
  queue.advance()
  void casesQuery.refresh()
}
</script>

<template>
  <Queue :title="t.title" :rows="rows" :queue="queue" :query="casesQuery" :empty-text="t.nothing">
    <template #tools>
      <OverdueCanvasses v-if="hasRole('clerk')" />
      <WaitingTasks v-if="hasRole('clerk')" />
      <CallBacks />
      <Filters v-model="filter" list="cases" :views="VIEWS" by="grid" />
    </template>
    <Visit v-if="selectedKey" :id="selectedKey" ref="visit" :key="selectedKey" @done="onDone" />
  </Queue>
</template>
