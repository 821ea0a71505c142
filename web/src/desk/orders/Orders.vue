<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { callerId } from '../../api/call'
import { searchUrl, useListQuery } from '../../api/listQuery'
import { refreshAll, useQuery } from '../../api/query'
import { filteredUrl, type Filter } from '../../api/routes'
import { orderStateName } from '../../case/orderState'
import { describeFirstDue } from '../../case/queue/due'
import DepartmentTools from '../../case/steering/DepartmentTools.vue'
import { orderBadges } from '../../case/steering/marks'
import { orderTitle } from '../../district/caseTitle'
import { laterCycleName } from '../../district/procedures/words'
import { areaOfCase } from '../../incident/caseArea'
import { hasRole } from '../../session/session'
import { formatRelative } from '../../time/format'
import { certaintyIfDanger } from '../../ui/danger/certainty'
import KeyScope from '../../ui/KeyScope.vue'
import SearchField from '../../ui/SearchField.vue'
import { named, words } from '../../words/words'
import { useQueue, type QueueRow } from '../queue/queue'
import Queue from '../queue/Queue.vue'
import Filters from './Filters.vue'
import SignButton from './SignButton.vue'
import { t } from './words'

// 工单: all orders of a department, including its colleagues' and the finished ones.

const OrderPane = defineAsyncComponent(() => import('./OrderPane.vue'))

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
const PAGE_SIZE = 50
const ordersUrl = () =>
  search.value ? searchUrl('/department/orders', search.value) : filteredUrl('/department/orders', filter.value)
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
      areaOfCase(order) ?? named(page.value?.names, order.grid),
      formatRelative(Date.parse(order.offered_at)),
    ]
      .filter(Boolean)
      .join(' · '),
    due: describeFirstDue(order),
    certainty: certaintyIfDanger(order),
    status: [...orderBadges(order), ...(order.state === 'signed' ? [] : [orderStateName(order)])].join(' · '),
  })),
)

const queue = useQueue(() => rows.value, { canPick: true })
const { selectedKey, checkedKeys, notice } = queue
queue.resetOnChange(() => [search.value, filter.value])

function onSigned(message: string) {
  notice.value = message
  checkedKeys.value = []
  refreshAll()
}

/** The next order opens at once, so the list links back to the one just completed. */
const lastCompletedId = ref('')

function onDone(message: string) {
  if (message === t.completed) lastCompletedId.value = selectedKey.value
  notice.value = message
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
      <SearchField v-model="search" :label="t.find" />
      <Filters v-if="!search" v-model="filter" :views="views" />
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
      <SignButton :ids="checkedKeys.filter(needsSignature)" @signed="onSigned" />
    </template>
    <KeyScope v-if="selectedKey" :off="!!checkedKeys.length">
      <OrderPane :key="selectedKey" :todo="{ order_id: selectedKey }" @done="onDone" />
    </KeyScope>
  </Queue>
</template>
