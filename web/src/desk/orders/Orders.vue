<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { errorMessage } from '../../api/action'
import { read, readList } from '../../api/answers'
import { callerId } from '../../api/call'
import { api } from '../../api/client'
import { filteredUrl, url, type Filter } from '../../api/routes'
import { dueOf } from '../../case/queue/due'
import { marksOf } from '../../case/steering/marks'
import Tools from '../../case/steering/Tools.vue'
import { inOneLanguage } from '../../district/title'
import { runConcurrently } from '../../lib/async'
import { formatRelative } from '../../time/format'
import KeyCap from '../../ui/KeyCap.vue'
import SearchField from '../../ui/SearchField.vue'
import { named, words } from '../../words/words'
import Filters from '../queue/Filters.vue'
import { useQueue, type Line } from '../queue/queue'
import Queue from '../queue/Queue.vue'
import OrderWork from './Order.vue'
import { t } from './words'

/** 工单: what a department has to do, by its due time; any number is signed at once. */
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
const colleagues = read(() => '/department/colleagues', { canWait: true }).answer
const views = computed(() =>
  Object.fromEntries([
    ...Object.entries(FILTERS).map(([key, parameters]) => [key, { name: t.views[key]!, parameters }] as const),
    ...(colleagues.value?.items ?? [])
      .filter(({ account_id: id }) => id !== callerId())
      .map(
        ({ account_id: id, name }) =>
          [id, { name: t.ordersOf(name), parameters: { assignee: id, order: 'due' } }] as const,
      ),
  ]),
)

const filter = ref(FILTERS.open!)
const search = ref('')
const field = ref<InstanceType<typeof SearchField>>()
const orders = readList(() => filteredUrl('/department/orders', search.value ? { q: search.value } : filter.value), 50)
const page = orders.answer
const items = computed(() => page.value?.items ?? [])
const isToSign = (key: string) => items.value.some(({ order_id, state }) => order_id === key && state === 'offered')

const lines = computed<Line[]>(() =>
  items.value.map(order => ({
    key: order.order_id,
    title: inOneLanguage(order.excerpt ?? '') || named(page.value?.names, order.category),
    note: [
      order.cycle > 1 && words.rework(order.cycle),
      colleagues.value?.items.find(({ account_id: id }) => id === order.assignee)?.name,
      order.crew,
      named(page.value?.names, order.grid),
      formatRelative(Date.parse(order.offered_at)),
    ]
      .filter(Boolean)
      .join(' · '),
    due: dueOf(order.due_at),
    isDanger: order.danger,
    waits: [...marksOf(order), ...(order.state === 'signed' ? [] : [words.orderStates[order.state]])].join(' · '),
  })),
)

const queue = useQueue(
  () => lines.value,
  [
    { keys: ['s'], name: () => t.sign, does: () => void sign() },
    { keys: ['e'], name: () => t.complete, does: (): void => void (step.value = 'complete') },
    { keys: ['p'], name: () => t.print, does: () => print() },
    { keys: ['/'], name: () => t.find, does: () => (field.value?.$el as HTMLElement).focus() },
  ],
  true,
)
const { chosen, picked, notice, step } = queue
queue.follow(() => [search.value, filter.value])
const toSign = computed(() => (picked.value.length ? picked.value : [chosen.value]).filter(isToSign))
const print = () => window.print()

async function sign() {
  const orderIds = toSign.value
  if (!orderIds.length) return
  const failed = await runConcurrently(orderIds, id =>
    api.post(url('/department/orders/{order_id}/signature', { order_id: id }), {}),
  )
  const [why] = failed.values()
  notice.value = [
    orderIds.length - failed.size && t.signed(orderIds.length - failed.size),
    why && t.notSigned(failed.size, errorMessage(why)),
  ]
    .filter(Boolean)
    .join(' ')
  picked.value = [...failed.keys()]
  await orders.refresh()
}

/** The desk goes on to the next order at once, so the list says what has become of the last. */
const lastCompleted = ref('')

function done(what: string) {
  if (what === t.completed) lastCompleted.value = chosen.value
  notice.value = what
  step.value = ''
  queue.advance()
  void orders.refresh()
}
</script>

<template>
  <Queue :title="t.title" :lines="lines" :queue="queue" :reading="orders" :nothing="search ? t.notFound : t.nothing" can-pick>
    <template #tools>
      <SearchField ref="field" v-model="search" :label="t.find" />
      <Filters v-if="!search" v-model="filter" list="department_orders" :views="views" by="community" />
      <Tools />
      <MissingTexts v-if="items.some(order => order.excerpt === null)" :orders="items" :refresh="orders.refresh" />
      <p v-if="lastCompleted" class="soft">{{ t.lastCompleted }} <a :href="`/orders/${lastCompleted}`">{{ t.openIt }}</a></p>
    </template>
    <template #bulk><button type="button" class="button main" :disabled="!toSign.length" @click="sign">{{ t.signAll(toSign.length) }} <KeyCap of="s" /></button></template>
    <OrderWork v-if="chosen" :id="chosen" :key="chosen" v-model:step="step" @sign="sign" @done="done" />
  </Queue>
</template>
