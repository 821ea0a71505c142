<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { combinePaging } from '../../api/paging'
import { useListQuery } from '../../api/query'
import { filteredUrl } from '../../api/routes'
import type { OrderPage } from '../../api/types'
import { describeDue } from '../../case/queue/due'
import { orderTitle } from '../../district/caseTitle'
import { formatRelative } from '../../time/format'
import { certaintyIfDanger, dangersFirst } from '../../ui/danger/certainty'
import { named } from '../../words/words'
import Filters from '../queue/Filters.vue'
import { useQueue, type QueueRow } from '../queue/queue'
import Queue from '../queue/Queue.vue'
import Approval from './Approval.vue'
import { t } from './words'

// 审批: the queue of departments' requests, returned orders and unsigned orders.

const WaitingTasks = defineAsyncComponent(() => import('../tasks/WaitingTasks.vue'))
const CallBacks = defineAsyncComponent(() => import('../visits/CallBacks.vue'))
const KINDS = ['approval', 'redirect', 'signature'] as const
const PAGE_SIZE = 50
const FIRST_PAGE_SIZE = 10
const VIEWS = Object.fromEntries(
  Object.entries(t.views).map(([key, name]) => [
    key,
    { name, parameters: (key === 'all' ? {} : { waiting: key }) as Record<string, string> },
  ]),
)
const filter = ref<Record<string, string>>({})
const listsByKind = KINDS.map(waiting =>
  useListQuery(() => filteredUrl('/orders', { ...filter.value, waiting, order: 'due' }), PAGE_SIZE, {
    first: FIRST_PAGE_SIZE,
  }),
)
/** The three lists as one: the first list's loading state, with paging across all. */
const combinedList = { ...listsByKind[0]!, ...combinePaging(listsByKind) }

type Order = OrderPage['items'][number]
const waitingSince = ({ asked, ending, offered_at: offered }: Order) =>
  Date.parse(asked?.asked_at ?? ending?.at ?? offered)
/** The department's deadline or, for a returned order, the dispatcher's. */
const dueAt = (order: Order) => order.due_at ?? order.redirect_by
const sortTime = (order: Order) => Date.parse(dueAt(order) ?? '') || waitingSince(order)
const statusLabel = ({ asked, state }: Order) => {
  if (asked?.planned) return t.plan
  if (asked) return asked.kind === 'extension' ? t.extension(asked.days!) : t.suspension
  return state === 'offered' ? t.unsigned : t.redirect
}
/** Hidden until all lists have reloaded; otherwise a decided order would be selected again. */
const justDecidedIds = ref(new Set<string>())
const rows = computed<QueueRow[]>(() =>
  listsByKind
    .filter((_, index) => !filter.value.waiting || filter.value.waiting === KINDS[index])
    .flatMap(({ data }) => (data.value?.items ?? []).map(order => ({ order, names: data.value?.names })))
    .filter(({ order }) => !justDecidedIds.value.has(order.order_id))
    // Dangers first, then the earliest deadline.
    .sort((a, b) => dangersFirst(a.order, b.order) || sortTime(a.order) - sortTime(b.order))
    .map(({ order, names }) => ({
      key: order.order_id,
      title: orderTitle(order, names),
      note: [named(names, order.department), formatRelative(waitingSince(order))].join(' · '),
      due: describeDue(dueAt(order)),
      certainty: certaintyIfDanger(order),
      status: statusLabel(order),
    })),
)

const approval = ref<InstanceType<typeof Approval>>()
const queue = useQueue(
  () => rows.value,
  [
    { keys: ['y'], name: () => t.grant, handler: () => approval.value?.agree() },
    { keys: ['n'], name: () => t.deny, handler: () => approval.value?.deny() },
    { keys: ['r'], name: () => t.redirect, handler: () => approval.value?.redirect() },
  ],
)
const { selectedKey, notice } = queue
queue.resetOnChange(() => filter.value)

async function onDone(message: string) {
  const id = selectedKey.value
  notice.value = message
  queue.advance()
  justDecidedIds.value.add(id)
  await Promise.all(listsByKind.map(({ refresh }) => refresh()))
  justDecidedIds.value.delete(id)
}
</script>

<template>
  <Queue :title="t.title" :rows="rows" :queue="queue" :query="combinedList" :empty-text="t.nothing">
    <template #tools>
      <CallBacks />
      <WaitingTasks for-district />
      <Filters v-model="filter" list="orders" :views="VIEWS" by="community" />
    </template>
    <Approval v-if="selectedKey" :id="selectedKey" ref="approval" :key="selectedKey" @done="onDone" />
  </Queue>
</template>
