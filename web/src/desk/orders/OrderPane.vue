<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import { refreshAll } from '../../api/query'
import { allows } from '../../api/steps'
import type { DepartmentOrder, OrderReceipt, Todo } from '../../api/types'
import { fullPlaceLabel } from '../../district/placeLabel'
import { hasOwnWords } from '../../district/procedures/procedureOf'
import { stateName } from '../../district/procedures/words'
import { areaOfCase } from '../../incident/caseArea'
import { printPage } from '../../print/print'
import PrintButton from '../../print/PrintButton.vue'
import { t as stepWords } from '../../steps/words'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import CasePane from '../queue/CasePane.vue'
import SignButton from './SignButton.vue'
import { t } from './words'

/** An order of the user's department, community or company. It stays open after it has been signed for. */
defineProps<{ todo: Pick<Todo, 'order_id'> }>()
const emit = defineEmits<{ done: [message: string] }>()

/** Only visible in print, so it is loaded lazily. */
const OrderSlip = defineAsyncComponent(() => import('./OrderSlip.vue'))

const step = ref('')
const pane = ref<InstanceType<typeof CasePane>>()
const placeOf = (order: DepartmentOrder) =>
  areaOfCase(order, Infinity) ?? [fullPlaceLabel(order.grid), order.case?.address].filter(Boolean).join(' ')

function describeCompletion(): string {
  const view = pane.value?.view
  return view && hasOwnWords(view) ? t.completedAs(stateName({ ...view, state: 'answered' })) : t.completed
}

function onStepDone(_name: string, receipt: unknown) {
  const { order_id: orderId, state } = receipt as Partial<OrderReceipt>
  if (orderId) emit('done', state === 'completed' ? describeCompletion() : t.taken)
}
useKeys([{ keys: ['p'], name: () => t.print, handler: printPage }])
</script>

<template>
  <CasePane ref="pane" v-model:step="step" :order-id="todo.order_id!" :without="['sign']" @done="onStepDone">
    <template #actions="{ order }">
      <template v-if="allows(order!, 'sign')">
        <SignButton
          :ids="[order!.order_id]"
          :secondary="allows(order!, 'pass_down') && !order!.is_private"
          @signed="refreshAll"
        />
        <button v-if="allows(order!, 'return')" type="button" class="button" @click="step = 'return'">
          {{ stepWords.steps.return }}
        </button>
      </template>
    </template>
    <template #menu>
      <PrintButton>
        {{ t.print }}
        <KeyCap of="p" />
      </PrintButton>
    </template>
    <template #default="{ order, lines }">
      <OrderSlip :order="order!" :place="placeOf(order!)" :lines="lines" />
    </template>
  </CasePane>
</template>
