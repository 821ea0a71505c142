<script setup lang="ts">
import { computed, ref } from 'vue'
import { readList } from '../../api/answers'
import { filteredUrl } from '../../api/routes'
import type { OrderPage } from '../../api/types'
import { dueOf } from '../../case/queue/due'
import { inOneLanguage } from '../../district/title'
import { formatRelative } from '../../time/format'
import { named } from '../../words/words'
import Filters from '../queue/Filters.vue'
import { useQueue, type Line } from '../queue/queue'
import Queue from '../queue/Queue.vue'
import Approval from './Approval.vue'
import { t } from './words'

/** 审批: what departments ask for and send back, and what nobody has signed; decided by one key. */
const KINDS = ['approval', 'redirect', 'signature'] as const
const ON_SCREEN = 10
const VIEWS = Object.fromEntries(
  Object.entries(t.views).map(([key, name]) => [
    key,
    { name, parameters: (key === 'all' ? {} : { waiting: key }) as Record<string, string> },
  ]),
)
const filter = ref<Record<string, string>>({})
const readings = KINDS.map(waiting =>
  readList(() => filteredUrl('/orders', { ...filter.value, waiting, order: 'due' }), 50, { first: ON_SCREEN }),
)
const [first] = readings as [(typeof readings)[number]]
const reading = {
  ...first,
  hasMore: () => readings.some(({ hasMore }) => hasMore()),
  more: () => readings.forEach(({ hasMore, more }) => hasMore() && more()),
}

type Order = OrderPage['items'][number]
const timeOf = ({ asked, ending, offered_at: offered }: Order) => Date.parse(asked?.asked_at ?? ending?.at ?? offered)
/** The department's due time, or the dispatcher's own for what was returned. */
const dueAt = (order: Order) => order.due_at ?? order.redirect_by
const dueFrom = (order: Order) => Date.parse(dueAt(order) ?? '') || timeOf(order)
const waitsFor = ({ asked, state }: Order) => {
  if (asked) return asked.kind === 'extension' ? t.extension(asked.days!) : t.suspension
  return state === 'offered' ? t.unsigned : t.redirect
}
/** The lists come anew one by one, and until the last has, what was just decided would open again. */
const decided = ref(new Set<string>())
const lines = computed<Line[]>(() =>
  readings
    .filter((_, index) =>
      [undefined, KINDS[index]].includes(filter.value.waiting as (typeof KINDS)[number] | undefined),
    )
    .flatMap(({ answer }) => (answer.value?.items ?? []).map(order => ({ order, names: answer.value?.names })))
    .filter(({ order }) => !decided.value.has(order.order_id))
    .sort(
      (one, other) =>
        Number(!!other.order.danger) - Number(!!one.order.danger) || dueFrom(one.order) - dueFrom(other.order),
    )
    .map(({ order, names }) => ({
      key: order.order_id,
      title: inOneLanguage(order.excerpt ?? '') || named(names, order.category),
      note: [named(names, order.department), formatRelative(timeOf(order))].join(' · '),
      due: dueOf(dueAt(order)),
      isDanger: order.danger,
      waits: waitsFor(order),
    })),
)

const approval = ref<InstanceType<typeof Approval>>()
const queue = useQueue(
  () => lines.value,
  [
    { keys: ['y'], name: () => t.grant, does: () => approval.value?.agree() },
    { keys: ['n'], name: () => t.deny, does: () => approval.value?.deny() },
    { keys: ['r'], name: () => t.redirect, does: () => approval.value?.redirect() },
  ],
)
const { chosen, notice } = queue
queue.follow(() => filter.value)

async function done(what: string) {
  const id = chosen.value
  notice.value = what
  queue.advance()
  decided.value.add(id)
  await Promise.all(readings.map(({ refresh }) => refresh()))
  decided.value.delete(id)
}
</script>

<template>
  <Queue :title="t.title" :lines="lines" :queue="queue" :reading="reading" :nothing="t.nothing">
    <template #tools><Filters v-model="filter" list="orders" :views="VIEWS" by="community" /></template>
    <Approval v-if="chosen" :id="chosen" ref="approval" :key="chosen" @done="done" />
  </Queue>
</template>
