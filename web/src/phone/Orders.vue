<script setup lang="ts">
import { computed, defineAsyncComponent, effectScope, ref, shallowRef, watch } from 'vue'
import { callerId } from '../api/call'
import { searchUrl, useListQuery } from '../api/listQuery'
import { url } from '../api/routes'
import type { OrderPage } from '../api/types'
import { nameClock } from '../case/city/words'
import { firstDeadline } from '../case/cityDeadline'
import { orderStateName } from '../case/orderState'
import { orderBadges } from '../case/steering/marks'
import { t } from '../case/steering/words'
import { orderTitle } from '../district/caseTitle'
import { laterCycleName } from '../district/procedures/words'
import { entries } from '../outbox/outbox'
import { isPast } from '../time/clock'
import { formatDateTime } from '../time/format'
import { certaintyIfDanger, dangersFirst } from '../ui/danger/certainty'
import Listing from '../ui/Listing.vue'
import ListRow from '../ui/ListRow.vue'
import SearchField from '../ui/SearchField.vue'
import { named, words } from '../words/words'
import { t as orderWords } from './orders/words'
import Frame from './Frame.vue'
import LastCompletion from './orders/LastCompletion.vue'
import OutboxEntries from './OutboxEntries.vue'
import { redactPrivateMatters } from './offlineCopy'
import { prefetchOrders } from './prefetch'

// A department's open orders. A search also finds finished ones.

const DepartmentTools = defineAsyncComponent(() => import('../case/steering/DepartmentTools.vue'))
const MissingTexts = defineAsyncComponent(() => import('../case/steering/MissingTexts.vue'))
const STORED = { stored: redactPrivateMatters<OrderPage> }
const search = ref('')
/** The orders that await signing or, during a search, its results. */
const offeredOrSearchQuery = useListQuery(
  () =>
    search.value
      ? searchUrl('/department/orders', search.value)
      : url('/department/orders', { state: 'offered', order: 'due' }),
  undefined,
  STORED,
)
const signedQuery = useListQuery(url('/department/orders', { state: 'signed', order: 'due' }), undefined, STORED)
// If these lists are truncated, the user's own orders are loaded separately.
const myOrdersQuery = shallowRef<typeof signedQuery>()
const scope = effectScope()
watch(
  () => offeredOrSearchQuery.hasMore() || signedQuery.hasMore(),
  () =>
    (myOrdersQuery.value = scope.run(() =>
      prefetchWhenLoaded(useListQuery(url('/department/orders', { mine: true, order: 'due' }), 100, STORED)),
    )),
  { once: true },
)
const lists = computed(() =>
  search.value ? [offeredOrSearchQuery] : [myOrdersQuery.value, offeredOrSearchQuery, signedQuery],
)
const pages = computed(() => lists.value.map(list => list?.data.value))
const refresh = () => Promise.all(lists.value.map(async list => list?.refresh()))
const orders = computed(() => {
  const all = [...new Map(pages.value.flatMap(page => page?.items ?? []).map(each => [each.order_id, each])).values()]
  return search.value ? all : all.sort(byUrgency)
})
const groups = computed(() => {
  const toDo = search.value ? orders.value : orders.value.filter(each => !hasQueuedCompletion(each))
  const own = search.value ? [] : toDo.filter(({ assignee }) => assignee === callerId())
  const others = toDo.filter(each => !own.includes(each))
  return [
    { name: t.mine, orders: own },
    { name: own.length ? t.others : undefined, orders: others },
  ].filter(each => each.orders.length)
})
const names = computed(() => Object.assign({}, ...pages.value.map(page => page?.names)))
prefetchWhenLoaded(signedQuery)
prefetchWhenLoaded(offeredOrSearchQuery)

/** Prefetch a list's orders for offline use whenever it loads. */
function prefetchWhenLoaded(list: typeof signedQuery): typeof signedQuery {
  watch(list.data, page => {
    if (page && !search.value && !list.error.value) void prefetchOrders(page.items)
  })
  return list
}

type Order = OrderPage['items'][number]
/** Whether an order's completion waits in the outbox. The order is then shown among the outbox entries instead. */
const hasQueuedCompletion = ({ order_id: id }: Order) =>
  entries.value.some(({ kind, state, path }) => kind === 'complete' && state === 'waiting' && path.includes(id))
const deadlineMs = (order: Order) => Date.parse(firstDeadline(order) ?? '') || Number.MAX_SAFE_INTEGER
/** Dangers first, then the earliest deadline. */
const byUrgency = (one: Order, other: Order) => dangersFirst(one, other) || deadlineMs(one) - deadlineMs(other)
const isOpen = ({ state }: Order) => ['offered', 'signed', 'suspended'].includes(state)
function rowTone(order: Order) {
  if (isPast(firstDeadline(order))) return 'late'
  return isOpen(order) ? 'waits' : 'done'
}
function formatDue(order: Order): string | null {
  const due = firstDeadline(order)
  return due && nameClock(order, isPast(due) ? words.late : words.dueBy(formatDateTime(due)))
}
const formatState = (order: Order) =>
  [...orderBadges(order), order.cycle > 1 && laterCycleName(order), orderStateName(order), formatDue(order)]
    .filter(Boolean)
    .join(' · ')
</script>

<template>
  <Frame :title="words.orders">
    <OutboxEntries :entries="entries.filter(({ state }) => state !== 'arrived')" />
    <LastCompletion v-if="!search" :orders="orders" />
    <SearchField v-model="search" :label="orderWords.find" />
    <MissingTexts v-if="orders.some(order => order.excerpt === null)" :orders="orders" :refresh="refresh" />
    <Listing
      :query="offeredOrSearchQuery"
      :empty="!orders.length"
      :empty-text="search ? words.nothingFound : words.nothingToDo"
    >
      <section v-for="group in groups" :key="group.name ?? ''" :aria-label="group.name">
        <h2 v-if="group.name">{{ group.name }}</h2>
        <ul>
          <ListRow
            v-for="order in group.orders"
            :key="order.order_id"
            :href="`/orders/${order.order_id}`"
            :preview="order.preview"
            :title="orderTitle(order, names)"
            :note="[named(names, order.grid), order.address, order.crew].filter(Boolean).join(' ')"
            :state="formatState(order)"
            :tone="rowTone(order)"
            :certainty="isOpen(order) ? certaintyIfDanger(order) : undefined"
          />
        </ul>
      </section>
    </Listing>
    <DepartmentTools />
  </Frame>
</template>

<style scoped src="./rows.css" />

<style scoped>
h2 {
  margin-top: var(--gap-4);
}
</style>
