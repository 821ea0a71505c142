<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { useAction } from '../../api/action'
import { useListQuery } from '../../api/listQuery'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { OrderView } from '../../api/types'
import { describeDue } from '../../case/queue/due'
import { formatInstructedBy } from '../../case/steering/supervision'
import { orderTitle } from '../../district/caseTitle'
import { inOneLanguage } from '../../district/title'
import { canDownload } from '../../lib/capabilities'
import { endOfDay } from '../../time/calendar'
import Chips from '../../ui/Chips.vue'
import { certaintyIfDanger, dangersFirst } from '../../ui/danger/certainty'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { toOptions } from '../../ui/options'
import { words } from '../../words/words'
import { caseTableUrl } from '../cases/address'
import { petitionRow } from '../petitions/rows'
import { useQueue, type QueueRow } from '../queue/queue'
import Queue from '../queue/Queue.vue'
import { dutyContact, earliestDuePart } from './contact'
import { t } from './words'

// 督办: the cases that the guidance centre keeps an eye on, whether or not they wait for it.

const CasePane = defineAsyncComponent(() => import('../queue/CasePane.vue'))

const view = ref<keyof typeof t.views>('supervised')
const ordersQuery = useListQuery(
  () => url('/orders', view.value === 'offered' ? { state: 'offered', order: 'due' } : { supervised: true }),
  50,
)
const petitionsQuery = useQuery(() => '/petitions')
const dutyPhones = useQuery(() => '/duty-phones').data
const centreCases = useQuery(() => '/centre-supervisions').data

function statusLabel({ state, parts = [] }: OrderView): string {
  if (parts.some(each => each.urged_at)) return t.urged
  if (state === 'signed' && parts.some(each => each.progress)) return t.answered
  return state === 'offered' ? t.unsigned : (words.orderStates[state] ?? '')
}

function dueAt(order: OrderView): string | null | undefined {
  if (view.value !== 'supervised' || !order.supervision) return earliestDuePart(order)?.due_at
  return order.state === 'completed' ? null : endOfDay(order.supervision.due_on)
}

/** Describe an order's deadline, and say whether it is for supervision or completion. */
function deadlineLabel(order: OrderView) {
  const due = describeDue(dueAt(order))
  const describe = view.value === 'supervised' && order.supervision ? t.ofSupervision : t.ofCompletion
  return due && { ...due, text: describe(due.text) }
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
      status: [formatInstructedBy(each), t.atCentre].filter(Boolean).join(' · '),
    }
  }),
)

const orderRows = computed<QueueRow[]>(() => {
  const orders = [...(ordersQuery.data.value?.items ?? [])].sort(dangersFirst)
  const names = ordersQuery.data.value?.names ?? {}
  if (view.value === 'supervised') orders.sort((a, b) => (dueAt(a) ?? '').localeCompare(dueAt(b) ?? ''))
  return orders.map(order => ({
    key: order.case_id,
    title: orderTitle(order, names),
    note: dutyContact(order, names, dutyPhones.value?.phones),
    due: deadlineLabel(order),
    certainty: certaintyIfDanger(order),
    status: [
      order.supervision && (view.value === 'supervised' ? formatInstructedBy(order.supervision) : t.views.supervised),
      statusLabel(order),
    ]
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
    :query="view === 'petitions' ? petitionsQuery : ordersQuery"
    :empty-text="t.nothing[view]"
  >
    <template #tools>
      <Chips v-model="view" :label="t.title" :options="toOptions(t.views)" />
      <div class="wrap">
        <button
          v-if="canDownload && view === 'supervised' && rows.length"
          type="button"
          class="button"
          :disabled="exporting.busy"
          @click="exportAll"
        >
          {{ t.export }}
        </button>
        <a :href="caseTableUrl({ due: 'late', sort: 'due' })">{{ t.overdueCases }}</a>
      </div>
      <ErrorMessage :error="exporting.error" />
    </template>
    <CasePane v-if="selectedKey" :id="selectedKey" :key="selectedKey" />
  </Queue>
</template>
