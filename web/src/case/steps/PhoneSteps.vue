<script setup lang="ts">
import { computed, defineAsyncComponent, watch } from 'vue'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseView, OrderView } from '../../api/types'
import { enqueue } from '../../outbox/outbox'
import { useUnseen } from '../../outbox/unseen'
import { hasRole } from '../../session/session'
import Actions from '../../steps/Actions.vue'
import { withInitialValues } from '../../steps/redaction'
import { words } from '../../words/words'
import { t } from '../handling/words'
import { optimisticState } from '../order'
import AddEvidence from './AddEvidence.vue'
import CompletionForm from './CompletionForm.vue'
import Confidentiality from './Confidentiality.vue'

/** The actions on a phone. Steps taken in the field have their own forms, which work offline. */
const props = defineProps<{ view: CaseView | null; order: OrderView | undefined; title: string }>()
/** The action whose form is open, or empty. */
const step = defineModel<string>({ required: true })
const emit = defineEmits<{ done: [] }>()

const IncidentCompletion = defineAsyncComponent(() => import('../incident/IncidentCompletion.vue'))

const OFFLINE_ORDER_STEPS = ['sign', 'complete', 'complete_part']
const OFFLINE_CASE_STEPS = [
  'add_evidence',
  ...(hasRole('grid_worker') ? ['pass_check', 'fail_check'] : []),
  'mark_confidential',
  'lift_confidentiality',
]
const REPORTER_STEPS = ['answer_question', 'record_satisfied', 'correct_rating', 'reopen', 'withdraw']

/** The steps that have their own controls, and so are left out of the generic buttons. */
const excludedSteps = computed(() => {
  if (!props.view?.mine) return OFFLINE_CASE_STEPS
  const steps = [...OFFLINE_CASE_STEPS, ...REPORTER_STEPS]
  if (allows(props.view, 'record_satisfied')) steps.push('record_dissatisfied')
  // While a question is open there is only one text box, so that the text counts as the answer.
  if (allows(props.view, 'answer_question')) steps.push('add_text')
  return steps
})
const orderState = computed(() => props.order && optimisticState(props.order))
const canCompletePart = computed(() => !!props.order && allows(props.order, 'complete_part'))
const canComplete = computed(() => {
  const { order } = props
  if (!order || orderState.value !== 'signed') return false
  const isSignedOffline =
    order.state === 'offered' && !order.parts?.some(part => part.part !== 'lead' && part.state === 'open')
  return isSignedOffline || canCompletePart.value || allows(order, 'complete')
})
const isIncident = computed(() => !!props.order && props.view?.incident_id === props.order.case_id)
const unseen = useUnseen()
const canWithdraw = computed(
  () =>
    !!props.view?.mine &&
    allows(props.view, 'withdraw') &&
    !unseen.value.some(entry => entry.caseId === props.view!.case_id && entry.kind === 'withdraw'),
)

// Text added at the bottom of the page can trigger the danger warning at the top.
watch(
  () => !!props.view?.mine && !!props.view.danger,
  isDanger => {
    if (isDanger) scrollTo(0, 0)
  },
)

const sign = () =>
  enqueue({
    kind: 'sign',
    path: url('/department/orders/{order_id}/signature', { order_id: props.order!.order_id }),
    title: props.title,
    body: {},
    times: { done_at: Date.now() },
  })

async function withdraw() {
  if (!confirm(props.view!.danger ? t.reallyWithdrawDanger : t.reallyWithdraw)) return
  await enqueue({
    kind: 'withdraw',
    path: url('/cases/{case_id}/withdrawal', props.view!),
    title: props.title,
    caseId: props.view!.case_id,
    body: {},
  })
}
</script>

<template>
  <template v-if="order">
    <button v-if="orderState === 'offered' && allows(order, 'sign')" type="button" class="button main" @click="sign">
      {{ words.sign }}
    </button>
    <IncidentCompletion
      v-if="canComplete && isIncident && !canCompletePart"
      v-show="!step"
      v-slot="{ end }"
      :order-id="order.order_id"
      class="card"
    >
      <CompletionForm class="inner" :order="order" :title="title" :is-part="false" is-incident @queued="end" />
    </IncidentCompletion>
    <CompletionForm
      v-else-if="canComplete"
      v-show="!step"
      :order="order"
      :title="title"
      :is-part="canCompletePart"
      :is-incident="isIncident"
    />
    <Actions
      v-if="orderState === order.state"
      v-model="step"
      :view="order"
      :without="OFFLINE_ORDER_STEPS"
      class="steps"
      @done="emit('done')"
    />
  </template>
  <template v-if="view && !order?.sandbox">
    <Actions
      v-model="step"
      :view="withInitialValues(view, step)"
      :without="excludedSteps"
      class="steps"
      @done="emit('done')"
    />
    <AddEvidence v-if="allows(view, 'add_evidence') && !canComplete && orderState !== 'offered'" :case="view" />
    <div class="wrap">
      <button v-if="canWithdraw" type="button" class="button plain" @click="withdraw">{{ words.withdraw }}</button>
      <Confidentiality :case="view" />
    </div>
  </template>
</template>

<style scoped>
form.steps {
  padding: var(--gap-4);
  border-radius: var(--rounder);
  background: var(--paper);
}
.card .inner {
  padding: 0;
}
.wrap:empty {
  display: none;
}
</style>
