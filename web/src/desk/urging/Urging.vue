<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { read, readList } from '../../api/answers'
import { url } from '../../api/routes'
import type { OrderView } from '../../api/types'
import { dueOf } from '../../case/queue/due'
import { endOf } from '../../case/steering/marks'
import { inOneLanguage } from '../../district/title'
import { hasRole } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { named, words } from '../../words/words'
import { useQueue, type Line } from '../queue/queue'
import Queue from '../queue/Queue.vue'
import { firstDue, joined, OVERDUE, UNSIGNED, whomToRing } from './behind'
import Urged from './Urged.vue'
import { t } from './words'

/** 催办督办: the orders that are overdue, and the cases under supervision. An inspector begins with the latter. */
const view = ref<keyof typeof t.views>(hasRole('dispatcher') ? 'behind' : 'supervised')
const FILTERS = {
  behind: OVERDUE,
  offered: { state: 'offered', order: 'due' },
  supervised: { supervised: true },
} as const
const listed = readList(() => url('/orders', FILTERS[view.value]), 50)
const unsigned = readList(() => url('/orders', UNSIGNED), 50)
const phones = read(() => '/duty-phones').answer
const atCentre = read(() => '/centre-supervisions').answer
const readings = computed(() => (view.value === 'behind' ? [unsigned, listed] : [listed]))
const reading = {
  ...listed,
  hasMore: () => readings.value.some(({ hasMore }) => hasMore()),
  more: () => readings.value.forEach(({ hasMore, more }) => hasMore() && more()),
}

const isLateToSign = (order: OrderView) => unsigned.answer.value?.items.some(each => each.order_id === order.order_id)

function standingOf({ state, parts = [] }: OrderView): string {
  if (parts.some(each => each.urged_at)) return t.urged
  if (state === 'signed' && parts.some(each => each.progress)) return t.answered
  return state === 'offered' ? t.unsigned : (words.orderStates[state] ?? '')
}

function dueAt(order: OrderView): string | null | undefined {
  if (view.value !== 'supervised' || !order.supervision) return firstDue(order)?.due_at
  return order.state === 'completed' ? null : endOf(order.supervision.due_on)
}

function labelledDue(order: OrderView) {
  const due = dueOf(dueAt(order))
  if (due && view.value === 'supervised' && order.supervision) return { ...due, text: t.ofSupervision(due.text) }
  if (!due || due.isLate || order.state !== 'offered') return due
  return isLateToSign(order) ? { text: t.lateToSign, isLate: true } : { ...due, text: t.ofCompletion(due.text) }
}

/** Supervised cases that no department has stand before all orders. */
const centreLines = computed<Line[]>(() =>
  (view.value === 'supervised' ? (atCentre.value?.items ?? []) : []).map(each => {
    const due = dueOf(endOf(each.due_on))!
    return {
      key: each.case_id,
      title: inOneLanguage(each.excerpt ?? '') || each.number,
      note: each.number,
      due: { ...due, text: t.ofSupervision(due.text) },
      waits: t.atCentre,
    }
  }),
)

const orderLines = computed<Line[]>(() => {
  const pages = readings.value.map(({ answer }) => answer.value)
  const [orders, names] = [joined(pages), Object.assign({}, ...pages.map(page => page?.names))]
  if (view.value === 'supervised') orders.sort((one, other) => (dueAt(one) ?? '').localeCompare(dueAt(other) ?? ''))
  return orders.map(order => ({
    key: order.case_id,
    title: inOneLanguage(order.excerpt ?? '') || named(names, order.category),
    note: whomToRing(order, names, phones.value?.phones),
    due: labelledDue(order),
    isDanger: order.danger,
    waits: [view.value !== 'supervised' && order.supervision && t.views.supervised, standingOf(order)]
      .filter(Boolean)
      .join(' · '),
  }))
})
const lines = computed(() => [
  ...centreLines.value,
  ...orderLines.value.filter(line => !centreLines.value.some(({ key }) => key === line.key)),
])
const queue = useQueue(() => lines.value)
const { chosen } = queue
queue.follow(() => view.value)

const exporting = useAction()
const exportAll = () => exporting.run(async () => (await import('./exporting')).exportSupervised())
</script>

<template>
  <Queue :title="t.title" :lines="lines" :queue="queue" :reading="reading" :nothing="t.nothing[view]">
    <template #tools>
      <select v-model="view" class="input" :aria-label="t.title">
        <option v-for="(name, key) in t.views" :key="key" :value="key">{{ name }}</option>
      </select>
      <button v-if="view === 'supervised' && lines.length" type="button" class="button" :disabled="exporting.busy" @click="exportAll">{{ t.export }}</button>
      <ErrorMessage :error="exporting.error" />
    </template>
    <Urged v-if="chosen" :id="chosen" :key="chosen" />
  </Queue>
</template>
