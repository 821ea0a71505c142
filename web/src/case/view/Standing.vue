<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { allows } from '../../api/steps'
import { CaseOrigin } from '../../care/lazyComponents'
import { hasRole } from '../../session/session'
import { formatDateTime } from '../../time/format'
import StatusSummary from '../StatusSummary.vue'
import { redirectNumbers } from '../timeline'
import { t } from '../words'
import { useCase } from './state'

// Where a case stands and why: its handovers, its supervision, its procedure and its result.

const CityNotice = defineAsyncComponent(() => import('../city/CityNotice.vue'))
const TakeoverNotice = defineAsyncComponent(() => import('../handling/TakeoverNotice.vue'))
const RedirectNotice = defineAsyncComponent(() => import('../handling/RedirectNotice.vue'))
const OrderSupervision = defineAsyncComponent(() => import('../steering/OrderSupervision.vue'))
const CentreSupervision = defineAsyncComponent(() => import('../steering/CentreSupervision.vue'))
const PlanNotice = defineAsyncComponent(() => import('../plan/PlanNotice.vue'))
const Proceeding = defineAsyncComponent(() => import('../proceedings/Proceeding.vue'))
const ResultWarnings = defineAsyncComponent(() => import('../doubts/ResultWarnings.vue'))

const { view, order, subject, caseId, names, entries, orders, timelineLines, nextStep, onStepDone } = useCase()
const { canSupervise, supervisedOrder, hasProceeding, ownWording, wording, stepsOfProceeding, confirmStep } = useCase()

/** The department's newest order of a later cycle, issued after a failed check or a reopening. */
const laterOrder = computed(() => {
  const own = order.value
  const later = orders.value.filter(each => each.department === own?.department && each.cycle > own.cycle)
  return later.sort((a, b) => b.cycle - a.cycle)[0]
})
const isUrgedOrSupervised = computed(
  () =>
    supervisedOrder.value?.supervision || supervisedOrder.value?.parts?.some(part => part.urged_at || part.progress),
)
const concernsCity = computed(
  () => !hasRole('resident') && (view.value?.city_due_at || view.value?.city_returns || view.value?.linked_tickets),
)
const hasChangedHands = computed(
  () =>
    ['classified', 'in_progress', 'suspended'].includes(view.value?.state ?? '') &&
    redirectNumbers(entries.value).size > 0,
)
</script>

<template>
  <CaseOrigin
    v-if="!order || order.danger || order.urgency === 'U'"
    :case-id="caseId"
    :urgent="!!order || !!view?.danger"
  />
  <p v-if="laterOrder">
    <a class="button" :href="`/orders/${laterOrder.order_id}`">{{ t.laterOrder(laterOrder.cycle) }}</a>
  </p>
  <p v-if="order?.ending?.continues_under" role="status">
    <strong>{{ t.continuesUnderIncident }}</strong>
    <a :href="`/desk/incidents#${order.ending.continues_under}`">{{ t.openIncident }}</a>
  </p>
  <CityNotice v-if="view && concernsCity" :view="view" :order="order" />
  <TakeoverNotice v-if="!order && hasChangedHands" :entries="entries" :names="names" />
  <RedirectNotice v-if="order?.history?.length" :order="order" :orders="orders" :names="names" />
  <p v-if="view?.urged_at && view.due_at" class="urged">
    {{ t.urged(view.times_urged ?? 1, formatDateTime(view.urged_at)) }}
  </p>
  <OrderSupervision
    v-if="supervisedOrder && isUrgedOrSupervised"
    :order="supervisedOrder"
    :orders="orders"
    :names="names"
    :is-own-order="!!order"
  />
  <CentreSupervision v-if="canSupervise" :case-id="caseId" :hide-instruction="!!supervisedOrder?.supervision" />
  <p v-if="nextStep" class="unprinted" role="status">
    <strong>{{ nextStep }}</strong>
  </p>
  <PlanNotice v-if="subject.state === 'suspended'" :orders="orders" />
  <Proceeding
    v-if="view && hasProceeding"
    :key="view.restriction?.procedure ?? ''"
    :case-view="view"
    :order="order"
    @wording="ownWording = $event"
    @replaces="stepsOfProceeding = $event"
    @done="confirmStep"
  />
  <StatusSummary v-if="view" :view="view" :lines="timelineLines" :omits-result="!!wording?.showsResult" />
  <p v-else-if="!order?.ending?.continues_under" class="soft">{{ t.handedOn }}</p>
  <ResultWarnings
    v-if="view && (view.time_claim || (view.mine && view.score) || allows(view, 'pass_check'))"
    :view="view"
    :entries="entries"
    @done="onStepDone"
  />
</template>

<style scoped>
.urged {
  color: var(--lantern);
  font-weight: 600;
}
</style>
