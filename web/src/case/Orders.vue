<script setup lang="ts">
import { computed, ref } from 'vue'
import { allows } from '../api/steps'
import type { DeadlineView, OrderView } from '../api/types'
import Actions from '../steps/Actions.vue'
import { formatTime, formatDate } from '../time/format'
import { words } from '../words/words'
import CallReporter from './handling/CallReporter.vue'
import type { Names } from './names'
import Parts from './Parts.vue'
import { t } from './words'

/** The orders of a case with their departments, the deadlines that each has had and why, and what may be decided. */
const props = defineProps<{
  orders: OrderView[]
  /** Its parts and steps are shown beside the case. */
  atHand: OrderView | undefined
  /** The number of the redirect that an order came of, by its id. */
  redirects: Map<string, number>
  ledger: DeadlineView[]
  names: Names
  anonymous: boolean
}>()
const emit = defineEmits<{ done: [] }>()

const chosen = ref<Record<string, string>>({})
const deadlines = computed(
  () => new Map(props.orders.map(({ order_id: id }) => [id, props.ledger.filter(each => each.order_id === id)])),
)
const hasParts = ({ parts = [] }: OrderView): boolean => parts.length > 1
function roundOf({ order_id: id, cycle }: OrderView): string {
  const redirect = props.redirects.get(id)
  return redirect ? `${t.cycle(cycle)} · ${t.nthRedirect(redirect)}` : t.cycle(cycle)
}
const reasonOf = ({ order_id: id, reason }: DeadlineView) =>
  reason === 'initial' && props.redirects.has(id) ? t.redirect : t.reasons[reason]
const isOwn = (order: OrderView): boolean => ['sign', 'complete', 'complete_part'].some(step => allows(order, step))
</script>

<template>
  <section v-if="orders.length">
    <h2>{{ t.orders }}</h2>
    <article v-for="order in orders" :key="order.order_id">
      <header>
        <h3>{{ names.department(order.department, order.offered_at) }}</h3>
        <span class="state" :class="order.state">{{ words.orderStates[order.state] }}</span>
        <span class="soft">{{ roundOf(order) }} · {{ formatDate(order.offered_at) }} {{ formatTime(order.offered_at) }}</span>
      </header>
      <Parts v-if="order !== atHand" :order="order" :names="names" />
      <CallReporter :order="order" :anonymous="anonymous" />
      <table v-if="deadlines.get(order.order_id)?.length">
        <caption class="unseen">{{ t.deadlines }}</caption>
        <tbody>
          <tr v-for="(each, index) in deadlines.get(order.order_id)" :key="index">
            <th scope="row">{{ formatDate(each.due_at) }} {{ formatTime(each.due_at) }}</th>
            <td>{{ reasonOf(each) }}<template v-if="hasParts(order)"> · {{ names.department(each.party, each.recorded_at) }}</template></td>
            <td class="soft">{{ each.provisional ? t.provisionalShort : t.granted(formatDate(each.recorded_at)) }}</td>
          </tr>
        </tbody>
      </table>
      <Actions v-if="order !== atHand && order.actions?.length" :model-value="chosen[order.order_id] ?? ''" :view="order" class="may unprinted" @update:model-value="chosen[order.order_id] = $event ?? ''" @done="emit('done')" />
      <p v-if="isOwn(order)"><a :href="`/orders/${order.order_id}`">{{ t.openOrder }}</a></p>
    </article>
  </section>
</template>

<style scoped>
article {
  display: grid;
  gap: var(--gap-2);
  padding: var(--gap-4) 0;
  border-top: 1px solid var(--line);
  break-inside: avoid;
}
h2 + article {
  margin-top: var(--gap-3);
}
header {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--gap-3);
}
h3 {
  margin: 0;
  font-size: var(--size-m);
}
.state {
  color: var(--river);
  font-weight: 600;
}
.offered {
  color: var(--lantern);
}
.returned,
.recalled {
  color: var(--ink-soft);
}
table {
  justify-self: start;
  border-spacing: 0;
  font-variant-numeric: tabular-nums;
}
th {
  width: 10rem;
  font-weight: 400;
}
th,
td {
  padding: 2px var(--gap-4) 2px 0;
  text-align: left;
}
.may {
  max-width: 32rem;
}
</style>
