<script setup lang="ts">
import { computed, defineAsyncComponent, effectScope, ref, shallowRef, watch } from 'vue'
import { readList } from '../api/answers'
import { callerId } from '../api/call'
import { url } from '../api/routes'
import type { OrderPage } from '../api/types'
import { marksOf } from '../case/steering/marks'
import { t } from '../case/steering/words'
import { inOneLanguage } from '../district/title'
import { entries } from '../outbox/outbox'
import { isPast } from '../time/clock'
import { formatDateTime } from '../time/format'
import Listing from '../ui/Listing.vue'
import ListRow from '../ui/ListRow.vue'
import SearchField from '../ui/SearchField.vue'
import { named, words } from '../words/words'
import { keepOrders } from './day'
import Frame from './Frame.vue'
import Kept from './Kept.vue'
import LastCompletion from './orders/LastCompletion.vue'

/** The orders of a department that somebody has to do something about; words find those of the past too. */
const Tools = defineAsyncComponent(() => import('../case/steering/Tools.vue'))
const MissingTexts = defineAsyncComponent(() => import('../case/steering/MissingTexts.vue'))
const search = ref('')
const first = readList(() =>
  url('/department/orders', search.value ? { q: search.value } : { state: 'offered', order: 'due' }),
)
const signed = readList(url('/department/orders', { state: 'signed', order: 'due' }))
// Where the department has more than these lists hold, one's own are asked for apart.
const mine = shallowRef<typeof signed>()
const scope = effectScope()
watch(
  () => first.hasMore() || signed.hasMore(),
  () => (mine.value = scope.run(() => kept(readList(url('/department/orders', { mine: true, order: 'due' }), 100)))),
  { once: true },
)
const lists = computed(() => (search.value ? [first] : [mine.value, first, signed]))
const pages = computed(() => lists.value.map(list => list?.answer.value))
const refresh = () => Promise.all(lists.value.map(async list => list?.refresh()))
const orders = computed(() => {
  const all = [...new Map(pages.value.flatMap(page => page?.items ?? []).map(each => [each.order_id, each])).values()]
  return search.value ? all : all.sort(byUrgency)
})
const groups = computed(() => {
  const toDo = search.value ? orders.value : orders.value.filter(each => !isCompletedHere(each))
  const own = search.value ? [] : toDo.filter(({ assignee }) => assignee === callerId())
  const others = toDo.filter(each => !own.includes(each))
  return [
    { name: t.mine, orders: own },
    { name: own.length ? t.others : undefined, orders: others },
  ].filter(each => each.orders.length)
})
const names = computed(() => Object.assign({}, ...pages.value.map(page => page?.names)))
kept(signed)
kept(first)

/** Keep the orders of a list on the phone. */
function kept(list: typeof signed): typeof signed {
  watch(list.answer, page => page && !search.value && !list.problem.value && keepOrders(page.items))
  return list
}

type Order = OrderPage['items'][number]
/** Its result waits on this phone, and is listed above. */
const isCompletedHere = ({ order_id: id }: Order) =>
  entries.value.some(({ kind, state, path }) => kind === 'complete' && state === 'waiting' && path.includes(id))
const dueOf = ({ due_at: due }: Order) => (due ? Date.parse(due) : Number.MAX_SAFE_INTEGER)
const byUrgency = (one: Order, other: Order) =>
  Number(!!other.danger) - Number(!!one.danger) || dueOf(one) - dueOf(other)
const isOpen = ({ state }: Order) => ['offered', 'signed', 'suspended'].includes(state)
const isDanger = (order: Order) => !!order.danger && isOpen(order)
const toneOf = (order: Order) => (isDanger(order) || isPast(order.due_at) ? 'late' : isOpen(order) ? 'waits' : 'done')
const stateOf = (order: Order) =>
  [
    isDanger(order) && words.danger,
    ...marksOf(order),
    order.cycle > 1 && words.rework(order.cycle),
    words.orderStates[order.state],
    order.due_at && (isPast(order.due_at) ? words.late : words.dueBy(formatDateTime(order.due_at))),
  ]
    .filter(Boolean)
    .join(' · ')
</script>

<template>
  <Frame>
    <h1>{{ words.orders }}</h1>
    <Kept :entries="entries.filter(({ state }) => state !== 'arrived')" />
    <LastCompletion v-if="!search" :orders="orders" />
    <SearchField v-model="search" :label="words.casesFind" />
    <MissingTexts v-if="orders.some(order => order.excerpt === null)" :orders="orders" :refresh="refresh" />
    <Listing :reading="first" :empty="!orders.length" :nothing="search ? words.nothingFound : words.nothingToDo">
      <section v-for="group in groups" :key="group.name ?? ''" :aria-label="group.name">
        <h2 v-if="group.name">{{ group.name }}</h2>
        <ul>
          <ListRow
            v-for="order in group.orders"
            :key="order.order_id"
            :href="`/orders/${order.order_id}`"
            :preview="order.preview"
            :title="inOneLanguage(order.excerpt ?? '') || named(names, order.category)"
            :note="[named(names, order.grid), order.address, order.crew].filter(Boolean).join(' ')"
            :state="stateOf(order)"
            :tone="toneOf(order)"
          />
        </ul>
      </section>
    </Listing>
    <Tools />
  </Frame>
</template>

<style scoped>
h2 {
  margin-top: var(--gap-4);
}
ul {
  display: grid;
  gap: var(--gap-3);
  margin-top: var(--gap-4);
}
</style>
