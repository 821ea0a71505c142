<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { refreshAll, useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { Todo } from '../../api/types'
import { readNames } from '../../district/names'
import ActionBar from '../../ui/layout/ActionBar.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import CasePane from '../queue/CasePane.vue'
import ApprovalButtons from './ApprovalButtons.vue'
import ApprovalRequest from './ApprovalRequest.vue'
import { t } from './words'

/** An order that needs the guidance centre's decision: an extension, a suspension or another department. */
const { todo } = defineProps<{ todo: Todo }>()
const emit = defineEmits<{ done: [message: string] }>()

const STEPS = ['grant_extension', 'grant_suspension', 'deny_extension', 'deny_suspension', 'redirect', 'recall']

void readNames()
const orderQuery = useQuery(() => url('/orders/{order_id}', { order_id: todo.order_id! }))
const order = orderQuery.data
const orders = useQuery(() => url('/cases/{case_id}/orders', { case_id: todo.case_id! })).data
const earlierReturns = computed(() =>
  orders.value?.items.filter(each => each.state === 'returned' && each.order_id !== todo.order_id),
)
const hasSteps = computed(() => !!order.value && STEPS.some(step => allows(order.value!, step)))

/** True for a practice order, or if the case cannot be loaded. The order can still be decided. */
const lacksCase = ref(false)
const casePane = ref<InstanceType<typeof CasePane>>()
watch(
  () => order.value?.sandbox || (casePane.value?.error && !casePane.value.view),
  lacks => (lacksCase.value ||= !!lacks),
)

/** A recalled order stays open, to be redirected next. */
function onDecided(step: string) {
  if (step === 'recall') return refreshAll()
  if (step === 'redirect') return emit('done', t.redirected)
  emit('done', step.startsWith('deny') ? t.denied : t.granted)
}
</script>

<template>
  <CasePane v-if="!lacksCase" :id="todo.case_id!" ref="casePane" :without="STEPS">
    <template #top="{ view }">
      <Listing :query="orderQuery" :empty="false" empty-text="">
        <ApprovalRequest
          v-if="order"
          :order="order"
          :earlier-returns="earlierReturns"
          :lacks-redaction="!!view.confidential && !view.withheld && !view.redaction"
        />
      </Listing>
    </template>
    <template #actions>
      <ApprovalButtons v-if="order && hasSteps" :order="order" :earlier-returns="earlierReturns" @decided="onDecided" />
    </template>
  </CasePane>
  <Listing v-else :query="orderQuery" :empty="false" empty-text="">
    <PageLayout v-if="order" :heading="order.number" narrow>
      <ApprovalRequest :order="order" :earlier-returns="earlierReturns" />
      <template v-if="hasSteps" #bar>
        <ActionBar :label="t.title">
          <ApprovalButtons :order="order" :earlier-returns="earlierReturns" @decided="onDecided" />
        </ActionBar>
      </template>
    </PageLayout>
  </Listing>
</template>
