<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { errorMessage } from '../../api/action'
import { callerId } from '../../api/call'
import { api } from '../../api/client'
import { useQuery, useListQuery } from '../../api/query'
import { filteredUrl, url, type Filter } from '../../api/routes'
import { describeDue } from '../../case/queue/due'
import DepartmentTools from '../../case/steering/DepartmentTools.vue'
import { orderBadges } from '../../case/steering/marks'
import { orderTitle } from '../../district/caseTitle'
import { laterCycleName } from '../../district/procedures/words'
import { runConcurrently } from '../../lib/async'
import { printPage } from '../../print/print'
import { hasRole } from '../../session/session'
import { formatRelative } from '../../time/format'
import { certaintyIfDanger } from '../../ui/danger/certainty'
import KeyCap from '../../ui/KeyCap.vue'
import SearchField from '../../ui/SearchField.vue'
import { named, words } from '../../words/words'
import Filters from '../queue/Filters.vue'
import { useQueue, type QueueRow } from '../queue/queue'
import Queue from '../queue/Queue.vue'
import OrderPane from './OrderPane.vue'
import { t } from './words'

// 工单: a department's orders by deadline. They can be signed in bulk.

const FILTERS: Record<string, Filter<'/department/orders'> & Record<string, string>> = {
  open: { order: 'due' },
  mine: { mine: 'true', order: 'due' },
  late: { overdue: 'true', order: 'due' },
  offered: { state: 'offered', order: 'due' },
  signed: { state: 'signed', order: 'due' },
  suspended: { state: 'suspended', order: 'due' },
  completed: { state: 'completed' },
  returned: { state: 'returned' },
}
const MissingTexts = defineAsyncComponent(() => import('../../case/steering/MissingTexts.vue'))
const colleagues = useQuery(() => '/department/colleagues', { canWait: true }).data
const views = computed(() => {
  const standardViews = Object.entries(FILTERS).map(([key, parameters]) => [key, { name: t.views[key]!, parameters }])
  const colleagueViews = (colleagues.value?.items ?? [])
    .filter(({ account_id: id }) => id !== callerId())
    .map(({ account_id: id, name }) => [id, { name: t.ordersOf(name), parameters: { assignee: id, order: 'due' } }])
  return Object.fromEntries([...standardViews, ...colleagueViews])
})
const filter = ref(FILTERS.open!)
const search = ref('')
const searchField = ref<InstanceType<typeof SearchField>>()
const PAGE_SIZE = 50
const ordersUrl = () => filteredUrl('/department/orders', search.value ? { q: search.value } : filter.value)
const ordersQuery = useListQuery(ordersUrl, PAGE_SIZE)
const page = ordersQuery.data
const items = computed(() => page.value?.items ?? [])
const needsSignature = (key: string) =>
  items.value.some(({ order_id, state }) => order_id === key && state === 'offered')

const rows = computed<QueueRow[]>(() =>
  items.value.map(order => ({
    key: order.order_id,
    title: orderTitle(order, page.value?.names),
    note: [
      order.cycle > 1 && laterCycleName(order),
      colleagues.value?.items.find(({ account_id: id }) => id === order.assignee)?.name,
      order.crew,
      named(page.value?.names, order.grid),
      formatRelative(Date.parse(order.offered_at)),
    ]
      .filter(Boolean)
      .join(' · '),
    due: describeDue(order.due_at),
    certainty: certaintyIfDanger(order),
    status: [...orderBadges(order), ...(order.state === 'signed' ? [] : [words.orderStates[order.state]])].join(' · '),
  })),
)

const queue = useQueue(
  () => rows.value,
  [
    { keys: ['s'], name: () => t.sign, handler: () => void sign() },
    { keys: ['e'], name: () => t.complete, handler: (): void => void (step.value = 'complete') },
    { keys: ['p'], name: () => t.print, handler: printPage },
    { keys: ['/'], name: () => t.find, handler: () => (searchField.value?.$el as HTMLElement).focus() },
  ],
  { canPick: true },
)
const { selectedKey, checkedKeys, notice, step } = queue
queue.resetOnChange(() => [search.value, filter.value])
const idsToSign = computed(() =>
  (checkedKeys.value.length ? checkedKeys.value : [selectedKey.value]).filter(needsSignature),
)

async function sign() {
  const orderIds = idsToSign.value
  if (!orderIds.length) return
  const failed = await runConcurrently(orderIds, id =>
    api.post(url('/department/orders/{order_id}/signature', { order_id: id }), {}),
  )
  const [firstError] = failed.values()
  const signedCount = orderIds.length - failed.size
  notice.value = [
    signedCount && t.signed(signedCount),
    firstError && t.notSigned(failed.size, errorMessage(firstError)),
  ]
    .filter(Boolean)
    .join(' ')
  checkedKeys.value = [...failed.keys()]
  await ordersQuery.refresh()
}

/** The next order opens at once, so the list links back to the one just completed. */
const lastCompletedId = ref('')

function onDone(message: string) {
  if (message === t.completed) lastCompletedId.value = selectedKey.value
  notice.value = message
  step.value = ''
  queue.advance()
  void ordersQuery.refresh()
}
</script>

<template>
  <Queue
    :title="t.title"
    :rows="rows"
    :queue="queue"
    :query="ordersQuery"
    :empty-text="search ? t.notFound : t.nothing"
    can-pick
  >
    <template #tools>
      <SearchField ref="searchField" v-model="search" :label="t.find" />
      <Filters v-if="!search" v-model="filter" list="department_orders" :views="views" by="community" />
      <a v-if="hasRole('committee') || hasRole('clerk')" class="button" href="/disputes/new">
        {{ words.recordDispute }}
      </a>
      <DepartmentTools />
      <MissingTexts v-if="items.some(order => order.excerpt === null)" :orders="items" :refresh="ordersQuery.refresh" />
      <p v-if="lastCompletedId" class="soft">
        {{ t.lastCompleted }}
        <a :href="`/orders/${lastCompletedId}`">{{ t.openIt }}</a>
      </p>
    </template>
    <template #bulk>
      <button type="button" class="button main" :disabled="!idsToSign.length" @click="sign">
        {{ t.signAll(idsToSign.length) }}
        <KeyCap of="s" />
      </button>
    </template>
    <OrderPane
      v-if="selectedKey"
      :id="selectedKey"
      :key="selectedKey"
      v-model:step="step"
      @sign="sign"
      @done="onDone"
    />
  </Queue>
</template>
