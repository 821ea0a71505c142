<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { CaseView, DepartmentOrder } from '../../api/types'
import Case from '../../case/Case.vue'
import type { TimelineLine } from '../../case/timeline'
import Listing from '../../ui/Listing.vue'

/** Loads the case `id`, or a department's order `orderId`, beside a list. Give it a `key`. `Case` describes the rest. */
const props = defineProps<{ id?: string; orderId?: string; without?: string[] }>()
const step = defineModel<string>('step', { default: '' })
const emit = defineEmits<{ done: [step: string, receipt: unknown] }>()

/** `view` is null only for an order whose case has moved to another department. */
interface Loaded {
  view: CaseView
  order: DepartmentOrder | undefined
}
defineSlots<{
  actions?(props: Loaded & { replaced: string[] }): unknown
  menu?(props: Loaded): unknown
  top?(props: Loaded): unknown
  rail?(props: Loaded): unknown
  default?(props: Loaded & { lines: TimelineLine[] }): unknown
}>()

const orderQuery = props.orderId
  ? useQuery(() => url('/department/orders/{order_id}', { order_id: props.orderId! }))
  : undefined
const caseQuery = orderQuery ? undefined : useQuery(() => url('/cases/{case_id}', { case_id: props.id! }))
const query = (orderQuery ?? caseQuery)!
const order = computed(() => orderQuery?.data.value ?? undefined)
const view = computed(() => order.value?.case ?? caseQuery?.data.value ?? null)
const loaded = computed((): Loaded => ({ view: view.value!, order: order.value }))
/** Colleagues see each other's presence at an order only while it is active. */
const isHeld = computed(() => !order.value || ['offered', 'signed', 'suspended'].includes(order.value.state))

defineExpose({ view, order, error: query.error, refresh: query.refresh })
</script>

<template>
  <Listing :query="query" :empty="false" empty-text="">
    <Case
      v-if="view || order"
      v-model:step="step"
      :view="view"
      :order="order"
      :without="without"
      class="in-pane"
      :is-held="isHeld"
      @done="(name, receipt) => emit('done', name, receipt)"
    >
      <template #top>
        <slot name="top" v-bind="loaded" />
      </template>
      <template #actions="{ replaced }"><slot name="actions" v-bind="loaded" :replaced="replaced" /></template>
      <template v-if="$slots.menu" #menu><slot name="menu" v-bind="loaded" /></template>
      <template #rail><slot name="rail" v-bind="loaded" /></template>
      <template #default="{ lines }"><slot v-bind="loaded" :lines="lines" /></template>
    </Case>
  </Listing>
</template>

<style scoped>
/* The pictures of the report, the result and the check fit into one line. */
.case.in-pane {
  --picture-width: 9.25rem;
}
@media (min-width: 90rem) {
  .case.in-pane {
    --picture-width: 10.75rem;
  }
}
</style>
