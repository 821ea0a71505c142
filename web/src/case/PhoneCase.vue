<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { allows } from '../api/steps'
import type { CaseView, DepartmentOrder } from '../api/types'
import { procedureOf } from '../district/procedures/procedureOf'
import { hasRole } from '../session/session'
import { mayRing } from './absence/absences'
import InsideUnit from './drafts/InsideUnit.vue'
import Facts from './Facts.vue'
import PhoneHeader from './PhoneHeader.vue'
import { isPassedToUser } from './steering/marks'
import { redirectNumbers } from './timeline'
import Timeline from './Timeline.vue'
import Alerts from './view/Alerts.vue'
import Records from './view/Records.vue'
import Report from './view/Report.vue'
import { useSpokenText } from './view/spoken'
import Standing from './view/Standing.vue'
import { provideCase } from './view/state'

/** A case on a phone, for staff. The server decides what the user sees and may do. */
const props = defineProps<{
  /** Null for a department after the case has moved to another one. */
  view: CaseView | null
  /** The department's own order. */
  order?: DepartmentOrder
}>()
/** The action whose form is open, or empty. */
const step = defineModel<string>('step', { default: '' })

const CallReporter = defineAsyncComponent(() => import('./handling/CallReporter.vue'))
const CaseProgressButton = defineAsyncComponent(() => import('./progress/CaseProgressButton.vue'))
const Orders = defineAsyncComponent(() => import('./Orders.vue'))
const OrderParts = defineAsyncComponent(() => import('./OrderParts.vue'))
const CrewNotes = defineAsyncComponent(() => import('./steering/CrewNotes.vue'))
const AssignmentAndNotes = defineAsyncComponent(() => import('./steering/AssignmentAndNotes.vue'))
const SupervisorActions = defineAsyncComponent(() => import('./steering/SupervisorActions.vue'))
const CheckForm = defineAsyncComponent(() => import('./steps/CheckForm.vue'))
const Offices = defineAsyncComponent(() => import('../district/offices/Offices.vue'))
const ReadAloud = defineAsyncComponent(() => import('../ui/ReadAloud.vue'))
const PhoneSteps = defineAsyncComponent(() => import('./steps/PhoneSteps.vue'))
const ReporterForm = defineAsyncComponent(() => import('./steps/ReporterForm.vue'))

const state = provideCase(props, true)
const { subject, names, entries, orders, timelineLines, text, stateLabel, isResponder } = state
const { canSupervise, supervisedOrder, viewForActions, withoutReplacedSteps, toast, hideToast, onStepDone } = state

const readAloudText = useSpokenText(state)
/** A procedure's own follow-up replaces the check. A mediation's always does, even before it has loaded. */
const offersCheck = computed(() => {
  const view = viewForActions.value
  if (!view || (procedureOf(view) === 'dispute' && !view.danger)) return false
  return hasRole('grid_worker') && allows(view, 'pass_check')
})
const orderForActions = computed(() => props.order && withoutReplacedSteps(props.order))
const otherOrders = computed(() =>
  orders.value.filter(order => order !== props.order && order.actions?.length).map(withoutReplacedSteps),
)
</script>

<template>
  <article class="case on-phone" @input="hideToast">
    <PhoneHeader :view="view" :subject="subject" :state="stateLabel" />
    <Alerts />
    <Standing />
    <CrewNotes v-if="order && !isPassedToUser(order)" :order="order" />
    <OrderParts v-if="order" :order="order" :names="names" />
    <ReporterForm v-if="view?.mine" :case="view" :lines="timelineLines" />

    <div class="report card">
      <Report shows-text />
      <Facts
        :view="view"
        :subject="view ?? subject"
        :names="names"
        :is-work-open="['offered', 'signed'].includes(order?.state ?? '')"
      />
      <CaseProgressButton v-if="view && !order?.sandbox" :view="view" />
      <ReadAloud v-if="!order" :text="readAloudText" />
    </div>
    <InsideUnit v-if="order" :order="order" />
    <CheckForm v-if="view && offersCheck" :case="view" :lines="timelineLines" />
    <CallReporter v-if="order && mayRing(view)" :order="order" :anonymous="!!view?.anonymous" />
    <SupervisorActions
      v-if="canSupervise && view"
      :view="view"
      :order="supervisedOrder"
      :names="names"
      @done="onStepDone"
    />
    <PhoneSteps v-model="step" :view="viewForActions" :order="orderForActions" :title="text" @done="onStepDone" />
    <Offices
      v-if="view && !order && (hasRole('resident') || isResponder)"
      :place="view.confidential ? '' : (view.grid ?? '')"
    />
    <AssignmentAndNotes v-if="order && !isPassedToUser(order)" :order="order" class="card" />
    <Orders
      v-if="otherOrders.length"
      :orders="otherOrders"
      :anonymous="!!view?.anonymous"
      :active-order="order"
      :redirects="redirectNumbers(entries)"
      :ledger="[]"
      :names="names"
      class="card"
      @done="onStepDone"
    />
    <Timeline v-if="timelineLines.length" :lines="timelineLines" class="card" />
    <Records />
    <p class="told unprinted" role="status">{{ toast }}</p>
  </article>
</template>

<style scoped>
.case,
.report {
  display: grid;
  align-content: start;
  gap: var(--gap-4);
  grid-template-columns: minmax(0, 1fr);
}
/* What is there for screen readers alone must scroll with the page. */
.case {
  position: relative;
}
.case :deep(h3) {
  margin: 0;
  font-size: var(--size-m);
}
.told {
  position: fixed;
  right: var(--gap-6);
  bottom: 5.5rem;
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--ink);
  color: var(--paper);
}
.told:empty {
  display: none;
}
</style>
