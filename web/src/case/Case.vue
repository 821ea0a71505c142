<script setup lang="ts">
import { computed, defineAsyncComponent, onScopeDispose, ref } from 'vue'
import { allows } from '../api/steps'
import type { CaseView, DepartmentOrder } from '../api/types'
import { Letterhead } from '../district/lazyLetterhead'
import { primaryStep } from '../steps/schema'
import { now } from '../time/clock'
import PageLayout from '../ui/layout/PageLayout.vue'
import { provideBar, RANK } from './bar/bar'
import CaseBar from './bar/CaseBar.vue'
import { MAX_HEADING_LENGTH, caseDeadline, orderDeadline, firstSentence } from './course'
import CaseHead from './desk/CaseHead.vue'
import CaseRail from './desk/CaseRail.vue'
import DeskTimeline from './desk/DeskTimeline.vue'
import StageProgress from './desk/StageProgress.vue'
import { t } from './desk/words'
import InsideUnit from './drafts/InsideUnit.vue'
import CasePlace from './handling/CasePlace.vue'
import CaseHold from './queue/CaseHold.vue'
import { addedSinceResult, redirectNumbers, actorName, type TimelineLine } from './timeline'
import Alerts from './view/Alerts.vue'
import Records from './view/Records.vue'
import Report from './view/Report.vue'
import Standing from './view/Standing.vue'
import { provideCase } from './view/state'

/** A case at a desk, as a page or a pane, for every role. The server decides what the user sees and may do. */
const props = defineProps<{
  /** Null for a department after the case has moved to another one. */
  view: CaseView | null
  /** The department's own order. */
  order?: DepartmentOrder | undefined
  /** The steps that the slot `actions` offers, which the bar's menu leaves out. Setting `step` still opens their forms. */
  without?: string[] | undefined
  /** Tell colleagues that the user is working on the case, even while no form is open. */
  isHeld?: boolean
}>()
/** The step whose form is open above the bar, or empty. */
const step = defineModel<string>('step', { default: '' })
/** A step's form has been sent. */
const emit = defineEmits<{ done: [step: string, receipt: unknown] }>()
defineSlots<{
  /**
   * The bar's buttons; by default the user's steps. `replaced` are the steps for which a procedure has its own forms.
   */
  actions?(steps: { replaced: string[] }): unknown
  /** Further entries of the bar's menu. */
  menu?(): unknown
  /** What is being decided, above the content. */
  top?(): unknown
  rail?(): unknown
  default?(story: { lines: TimelineLine[] }): unknown
}>()

const AddedSince = defineAsyncComponent(() => import('./steps/AddedSince.vue'))
const Orders = defineAsyncComponent(() => import('./Orders.vue'))
const Seal = defineAsyncComponent(() => import('./Seal.vue'))

/** Secondary data loads after this delay, so that skimming through a list does not request it. */
const SETTLE_MS = 400

const { claims, openForms } = provideBar()
const state = provideCase(props, false)
const { caseId, names, entries, orders, ledger, timelineLines, text, hasProceeding, stepsOfProceeding } = state
const { withoutReplacedSteps, toast, onStepDone } = state

const isSettled = ref(false)
const settleTimer = setTimeout(() => (isSettled.value = true), SETTLE_MS)
onScopeDispose(() => clearTimeout(settleTimer))

/** Whether the heading is not the start of the text: the report has a title, or begins with a greeting. */
const hasOwnHeading = computed(() => !!props.view?.excerpt && !props.view.text.startsWith(props.view.excerpt))
const isTooLongForHeading = computed(
  () =>
    text.value.length > MAX_HEADING_LENGTH ||
    hasOwnHeading.value ||
    (props.view?.restriction?.procedure === 'application' && firstSentence(text.value) !== text.value) ||
    (!!props.view?.decision && text.value.includes('\n')),
)
const heading = computed(() => {
  if (hasOwnHeading.value) return props.view!.title ?? firstSentence(props.view!.excerpt!)
  return isTooLongForHeading.value ? firstSentence(text.value) : text.value
})
const deadline = computed(() =>
  props.order ? orderDeadline(props.order, ledger.value) : caseDeadline(props.view!, entries.value, ledger.value),
)
/** The order whose steps the bar offers: the user's own, or one that the user can act on. */
const activeOrder = computed(
  () => props.order ?? orders.value.find(primaryStep) ?? orders.value.find(order => order.actions?.length),
)
const otherOrders = computed(() =>
  orders.value
    .filter(order => order !== props.order)
    .map(order => (order === activeOrder.value ? order : withoutReplacedSteps(order))),
)

const awaitsUser = computed(
  () =>
    props.view?.state !== 'awaiting_reporter' &&
    ([props.view, activeOrder.value].some(
      subject => subject && ![undefined, 'answer_question'].includes(primaryStep(subject)),
    ) ||
      [...claims].some(rank => rank() > RANK.fallback)),
)

function onBarDone(name: string, receipt: unknown) {
  onStepDone()
  emit('done', name, receipt)
}
</script>

<template>
  <article class="case on-desk">
    <PageLayout :rail-label="t.facts">
      <Letterhead print-only />
      <CaseHead :heading="heading" />
      <Alerts />
      <StageProgress
        v-if="view && !order?.sandbox"
        :view="view"
        :entries="entries"
        :late="!!deadline && deadline.due < now()"
        :awaits-user="awaitsUser"
        :actor-name="entry => actorName(entry, names)"
      />
      <slot name="top" />
      <Standing />
      <AddedSince v-if="view && allows(view, 'pass_check')" :added="addedSinceResult(timelineLines)" />
      <div class="report"><Report :shows-text="isTooLongForHeading" /></div>
      <InsideUnit v-if="order" :order="order" />
      <CasePlace v-if="view && !view.incident_id && allows(view, 'correct_place')" :view="view" />
      <slot :lines="timelineLines" />
      <DeskTimeline v-if="timelineLines.length" :lines="timelineLines" />
      <Orders
        v-if="otherOrders.length"
        :orders="otherOrders"
        :anonymous="!!view?.anonymous"
        :active-order="activeOrder"
        :redirects="redirectNumbers(entries)"
        :ledger="ledger"
        :names="names"
        @done="onStepDone"
      />
      <template v-if="isSettled">
        <Records />
        <Seal v-if="view?.seal && !order" :case-id="caseId" />
      </template>
      <template #rail>
        <CaseRail :deadline="deadline" :active-order="activeOrder" :is-settled="isSettled">
          <slot name="rail" />
        </CaseRail>
      </template>
      <template #bar>
        <p class="told" role="status">{{ toast }}</p>
        <CaseHold v-if="isHeld || openForms" :id="caseId" class="held" />
        <CaseBar v-model="step" :active-order="activeOrder" :without="without" @done="onBarDone">
          <slot name="actions" :replaced="hasProceeding ? stepsOfProceeding : []" />
          <template v-if="$slots.menu" #menu><slot name="menu" /></template>
        </CaseBar>
      </template>
    </PageLayout>
  </article>
</template>

<style scoped>
.case {
  --picture-width: 14rem;

  display: contents;
}
.case :deep(.propose-erasure) {
  margin-left: calc(-1 * var(--gap-4));
}
.case .held {
  padding: var(--gap-1) var(--pad);
  border-radius: 0;
}
.case :deep(.standing:not(.back)) {
  background: var(--ground);
}
.report {
  display: grid;
  gap: var(--gap-3);
  grid-template-columns: minmax(0, 1fr);
}
.report:empty,
.told:empty {
  display: none;
}
.case :deep(h3),
.case :deep(section h2) {
  margin: 0;
  font-size: var(--size-m);
  font-weight: 600;
}
.told {
  position: absolute;
  right: var(--pad);
  bottom: calc(100% + var(--gap-3));
  padding: var(--gap-2) var(--gap-4);
  border-radius: var(--round);
  background: var(--ink);
  color: var(--paper);
}
@media print {
  .case > .page-layout {
    grid-template-columns: minmax(0, 1fr) 12rem;
  }
  .case :deep(.page-body),
  .case :deep(.page-rail) {
    padding: 0;
  }
  .case :deep(.page-rail) {
    margin-left: var(--gap-4);
  }
}
</style>
