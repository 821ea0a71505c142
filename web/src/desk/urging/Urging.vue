<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { useAction } from '../../api/action'
import { useQuery, useListQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { OrderView } from '../../api/types'
import { describeDue } from '../../case/queue/due'
import { orderTitle } from '../../district/caseTitle'
import { inOneLanguage } from '../../district/title'
import { canDownload } from '../../lib/capabilities'
import { hasRole } from '../../session/session'
import { endOfDay } from '../../time/calendar'
import { certaintyIfDanger } from '../../ui/danger/certainty'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { words } from '../../words/words'
import { petitionRow } from '../petitions/rows'
import { useQueue, type QueueRow } from '../queue/queue'
import Queue from '../queue/Queue.vue'
import { earliestDuePart, mergeOrderPages, OVERDUE, UNSIGNED, dutyContact } from './overdue'
import { t } from './words'

// 催办督办: overdue orders, supervised cases and petitions. Inspectors start on the supervised ones.

const UrgedCase = defineAsyncComponent(() => import('./UrgedCase.vue'))

const view = ref<keyof typeof t.views>(hasRole('dispatcher') ? 'behind' : 'supervised')
const FILTERS = {
  behind: OVERDUE,
  offered: { state: 'offered', order: 'due' },
  supervised: { supervised: true },
} as const
const viewOrdersQuery = useListQuery(
  () => url('/orders', view.value === 'petitions' ? OVERDUE : FILTERS[view.value]),
  50,
)
const unsignedOrdersQuery = useListQuery(() => url('/orders', UNSIGNED), 50)
const petitionsQuery = useQuery(() => '/petitions')
const dutyPhones = useQuery(() => '/duty-phones').data
const centreCases = useQuery(() => '/centre-supervisions').data
const activeLists = computed(() =>
  view.value === 'behind' ? [unsignedOrdersQuery, viewOrdersQuery] : [viewOrdersQuery],
)
/** Lets the queue page through the active lists as if they were one. */
const combinedList = {
  ...viewOrdersQuery,
  hasMore: () => activeLists.value.some(({ hasMore }) => hasMore()),
  more: () => activeLists.value.filter(list => list.hasMore()).forEach(list => list.more()),
}

const isLateToSign = (order: OrderView) =>
  unsignedOrdersQuery.data.value?.items.some(each => each.order_id === order.order_id)

function statusLabel({ state, parts = [] }: OrderView): string {
  if (parts.some(each => each.urged_at)) return t.urged
  if (state === 'signed' && parts.some(each => each.progress)) return t.answered
  return state === 'offered' ? t.unsigned : (words.orderStates[state] ?? '')
}

function dueAt(order: OrderView): string | null | undefined {
  if (view.value !== 'supervised' || !order.supervision) return earliestDuePart(order)?.due_at
  return order.state === 'completed' ? null : endOfDay(order.supervision.due_on)
}

/** Describe an order's deadline, and say whether it is for supervision, signing or completion where that is unclear. */
function deadlineLabel(order: OrderView) {
  const due = describeDue(dueAt(order))
  if (due && view.value === 'supervised' && order.supervision) return { ...due, text: t.ofSupervision(due.text) }
  if (!due || due.isLate || order.state !== 'offered') return due
  return isLateToSign(order) ? { text: t.lateToSign, isLate: true } : { ...due, text: t.ofCompletion(due.text) }
}

/** Supervised cases without a department. They are listed before the orders. */
const centreRows = computed<QueueRow[]>(() =>
  (view.value === 'supervised' ? (centreCases.value?.items ?? []) : []).map(each => {
    const due = describeDue(endOfDay(each.due_on))!
    return {
      key: each.case_id,
      title: inOneLanguage(each.excerpt ?? '') || each.number,
      note: each.number,
      due: { ...due, text: t.ofSupervision(due.text) },
      status: t.atCentre,
    }
  }),
)

const orderRows = computed<QueueRow[]>(() => {
  const pages = activeLists.value.map(({ data }) => data.value)
  const orders = mergeOrderPages(pages)
  const names = Object.assign({}, ...pages.map(page => page?.names))
  if (view.value === 'supervised') orders.sort((a, b) => (dueAt(a) ?? '').localeCompare(dueAt(b) ?? ''))
  return orders.map(order => ({
    key: order.case_id,
    title: orderTitle(order, names),
    note: dutyContact(order, names, dutyPhones.value?.phones),
    due: deadlineLabel(order),
    certainty: certaintyIfDanger(order),
    status: [view.value !== 'supervised' && order.supervision && t.views.supervised, statusLabel(order)]
      .filter(Boolean)
      .join(' · '),
  }))
})
const rows = computed(() =>
  view.value === 'petitions'
    ? (petitionsQuery.data.value?.items ?? []).map(petitionRow)
    : [...centreRows.value, ...orderRows.value.filter(row => !centreRows.value.some(({ key }) => key === row.key))],
)
const queue = useQueue(() => rows.value)
const { selectedKey } = queue
queue.resetOnChange(() => view.value)

const exporting = useAction()
const exportAll = () => exporting.run(async () => (await import('./exporting')).exportSupervised())
</script>

<template>
  <Queue
    :title="t.title"
    :rows="rows"
    :queue="queue"
    :query="view === 'petitions' ? petitionsQuery : combinedList"
    :empty-text="t.nothing[view]"
  >
    <template #tools>
      <select v-model="view" class="input" :aria-label="t.title">
        <option v-for="(name, key) in t.views" :key="key" :value="key">{{ name }}</option>
      </select>
      <button
        v-if="canDownload && view === 'supervised' && rows.length"
        type="button"
        class="button"
        :disabled="exporting.busy"
        @click="exportAll"
      >
        {{ t.export }}
      </button>
      <ErrorMessage :error="exporting.error" />
    </template>
    <UrgedCase v-if="selectedKey" :id="selectedKey" :key="selectedKey" />
  </Queue>
</template>
