<script setup lang="ts">
import { computed, watch } from 'vue'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseView, OrderView } from '../../api/types'
import { entries, enqueue } from '../../outbox/outbox'
import { hasRole } from '../../session/session'
import Actions from '../../steps/Actions.vue'
import { forStep } from '../../steps/redaction'
import { words } from '../../words/words'
import { t } from '../handling/words'
import { stateOnDevice } from '../order'
import AddEvidence from './AddEvidence.vue'
import CompletionForm from './CompletionForm.vue'
import Confidentiality from './Confidentiality.vue'

/** What can be done on a phone. The steps that are taken in the field have forms that work without a network. */
const props = defineProps<{ view: CaseView | null; order: OrderView | undefined; title: string }>()
const step = defineModel<string>({ required: true })
const emit = defineEmits<{ done: [] }>()

const OF_ORDERS = ['sign', 'complete', 'complete_part']
const OF_CASES = [
  'add_evidence',
  ...(hasRole('grid_worker') ? ['pass_check', 'fail_check'] : []),
  'mark_confidential',
  'lift_confidentiality',
]
const OF_REPORTERS = ['answer_question', 'record_satisfied', 'correct_rating', 'reopen', 'withdraw']

/** While a question waits, the reporter has one box to write in, so that the answer counts as one. */
const without = computed(() =>
  props.view?.mine
    ? [
        ...OF_CASES,
        ...OF_REPORTERS,
        ...(allows(props.view, 'record_satisfied') ? ['record_dissatisfied'] : []),
        ...(allows(props.view, 'answer_question') ? ['add_text'] : []),
      ]
    : OF_CASES,
)
const state = computed(() => props.order && stateOnDevice(props.order))
const isPart = computed(() => !!props.order && allows(props.order, 'complete_part'))
const canComplete = computed(() => {
  const { order } = props
  if (!order || state.value !== 'signed') return false
  const isSignedHere =
    order.state === 'offered' && !order.parts?.some(each => each.part !== 'lead' && each.state === 'open')
  return isSignedHere || isPart.value || allows(order, 'complete')
})
const canWithdraw = computed(
  () =>
    !!props.view?.mine &&
    allows(props.view, 'withdraw') &&
    !entries.value.some(
      each => each.caseId === props.view!.case_id && each.kind === 'withdraw' && each.state === 'waiting',
    ),
)

// Words that were added at the foot of the page can raise the warning at its top.
watch(
  () => !!props.view?.mine && !!props.view.danger,
  isDanger => isDanger && scrollTo(0, 0),
)

const sign = () =>
  enqueue({
    kind: 'sign',
    path: url('/department/orders/{order_id}/signature', { order_id: props.order!.order_id }),
    title: props.title,
    body: {},
    times: { done_at: Date.now() },
  })

const withdraw = () =>
  confirm(props.view!.danger ? t.reallyWithdrawDanger : words.reallyWithdraw) &&
  enqueue({
    kind: 'withdraw',
    path: url('/cases/{case_id}/withdrawal', props.view!),
    title: props.title,
    caseId: props.view!.case_id,
    body: {},
  })
</script>

<template>
  <template v-if="order">
    <button v-if="state === 'offered' && allows(order, 'sign')" type="button" class="button main" @click="sign">{{ words.sign }}</button>
    <CompletionForm v-if="canComplete" v-show="!step" :order="order" :title="title" :is-part="isPart" />
    <Actions v-if="state === order.state" v-model="step" :view="order" :without="OF_ORDERS" class="steps" @done="emit('done')" />
  </template>
  <template v-if="view && !order?.sandbox">
    <Actions v-model="step" :view="forStep(view, step)" :without="without" class="steps" @done="emit('done')" />
    <AddEvidence v-if="allows(view, 'add_evidence') && !canComplete && state !== 'offered'" :case="view" />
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
.wrap:empty {
  display: none;
}
</style>
