<script setup lang="ts">
import { DAY_MS } from '../time/clock'
import PrintButton from '../print/PrintButton.vue'
import { computed, defineAsyncComponent, provide, ref } from 'vue'
import { refreshAll } from '../api/answers'
import { allows } from '../api/steps'
import type { CaseView, DepartmentOrder } from '../api/types'
import { Origin } from '../care/origin'
import { isLiveDanger, isPossibleDanger, lacksPlace, needsAdvice } from '../danger/state'
import { Letterhead } from '../district/lazyLetterhead'
import { caseTitle } from '../district/title'
import { hasDesk } from '../router/router'
import { account, categories, hasRole } from '../session/session'
import { awaitsRedirect } from '../steps/caseState'
import { IS_DISPUTED } from '../steps/disputed'
import { now } from '../time/clock'
import { formatDateTime } from '../time/format'
import DangerNotice from '../ui/DangerNotice.vue'
import Emergency from '../ui/Emergency.vue'
import { words } from '../words/words'
import Added from './Added.vue'
import { LONGEST_HEADING, spanOf, spanOfOrder, titleOf } from './course'
import Due from './Due.vue'
import Facts from './Facts.vue'
import Heading from './Heading.vue'
import { useNames } from './names'
import { nextStepOf } from './nextStep'
import { stateOnDevice } from './order'
import { isOfMerged } from './pictures'
import Pictures from './Pictures.vue'
import { useRecord } from './record'
import { markSeen } from './seen'
import Standing from './Standing.vue'
import { addedOf, addedSinceResult, decisiveOf, redirectsIn, storyOf, whoOf, type Line } from './story'
import Story from './Story.vue'
import { t } from './words'

/**
 * One case for everybody: the server decides what each reader sees and may do. A department comes by its `order`, and has
 * no `view` once the case has gone to another. A `pane` stands beside a desk's list, which puts its own steps into `now`.
 */
const props = defineProps<{ view: CaseView | null; order?: DepartmentOrder; layout: 'phone' | 'desk' | 'pane' }>()
const step = defineModel<string>('step', { default: '' })
defineSlots<{ now?(): unknown; default?(story: { lines: Line[] }): unknown }>()

const Dangers = defineAsyncComponent(() => import('./alarms/Dangers.vue'))
const DangerQuestion = defineAsyncComponent(() => import('./danger/DangerQuestion.vue'))
const RescuerPhone = defineAsyncComponent(() => import('./danger/RescuerPhone.vue'))
const CallInDanger = defineAsyncComponent(() => import('./centre/CallInDanger.vue'))
const CallReporter = defineAsyncComponent(() => import('./handling/CallReporter.vue'))
const Decided = defineAsyncComponent(() => import('./handling/Decided.vue'))
const Doubts = defineAsyncComponent(() => import('./doubts/Doubts.vue'))
const Redirected = defineAsyncComponent(() => import('./handling/Redirected.vue'))
const UseAsPlace = defineAsyncComponent(() => import('./handling/UseAsPlace.vue'))
const Notice = defineAsyncComponent(() => import('./confidential/Notice.vue'))
const AddedSince = defineAsyncComponent(() => import('./steps/AddedSince.vue'))
const Orders = defineAsyncComponent(() => import('./Orders.vue'))
const Merged = defineAsyncComponent(() => import('./Merged.vue'))
const Parts = defineAsyncComponent(() => import('./Parts.vue'))
const AtCentre = defineAsyncComponent(() => import('./steering/AtCentre.vue'))
const CrewNotes = defineAsyncComponent(() => import('./steering/CrewNotes.vue'))
const Demands = defineAsyncComponent(() => import('./steering/Demands.vue'))
const Inside = defineAsyncComponent(() => import('./steering/Inside.vue'))
const Steer = defineAsyncComponent(() => import('./steering/Steer.vue'))
// A pane shows none of these.
const Course = defineAsyncComponent(() => import('./Course.vue'))
const DeskSteps = defineAsyncComponent(() => import('./steps/DeskSteps.vue'))
const LocalOffices = defineAsyncComponent(() => import('../district/offices/LocalOffices.vue'))
const DossierButton = defineAsyncComponent(() => import('./dossier/DossierButton.vue'))
const Earlier = defineAsyncComponent(() => import('./Earlier.vue'))
const Notes = defineAsyncComponent(() => import('./Notes.vue'))
const Erasures = defineAsyncComponent(() => import('./erasure/Erasures.vue'))
const Seal = defineAsyncComponent(() => import('./Seal.vue'))
const CheckForm = defineAsyncComponent(() => import('./steps/CheckForm.vue'))
const AskPlace = defineAsyncComponent(() => import('./steps/AskPlace.vue'))
const Offices = defineAsyncComponent(() => import('../district/offices/Offices.vue'))
const ReadAloud = defineAsyncComponent(() => import('../ui/ReadAloud.vue'))
const PhoneSteps = defineAsyncComponent(() => import('./steps/PhoneSteps.vue'))
const ReporterForm = defineAsyncComponent(() => import('./steps/ReporterForm.vue'))
const isPhone = props.layout === 'phone'
/** A co-handler is told of its own part alone. */
const isLead = computed(() => !props.order?.parts?.length || props.order.parts.some(({ part }) => part === 'lead'))
const about = computed(() => props.order ?? props.view!)
const caseId = about.value.case_id
const names = useNames()
const { entries, orders, files, ledger } = useRecord(caseId, () => props.order, !isPhone)
markSeen(caseId, entries, () => props.view?.mine)

const text = computed(() => caseTitle(props.view?.text, about.value.category))
const isLong = computed(
  () => text.value.length > LONGEST_HEADING || (!!props.view?.decision && text.value.includes('\n')),
)
const state = computed(() => {
  const { order, view } = props
  if (!order && awaitsRedirect(view!)) return orders.value[0]?.state === 'recalled' ? t.recalled : t.returned
  if (!order) return words.states[view!.state] ?? view!.state
  const marks = [order.sandbox && t.sandbox, order.cycle > 1 && t.cycle(order.cycle)]
  return [words.orderStates[stateOnDevice(order)], ...marks].filter(Boolean).join(' · ')
})
const lines = computed(() => storyOf(entries.value, orders.value, names).filter(line => !(isPhone && line.isUnused)))
const nextStep = computed(() => (props.view ? nextStepOf(props.view, props.order, lines.value) : ''))
const spoken = computed(() => {
  const { view } = props
  const said = decisiveOf(lines.value, view?.state ?? '')?.quotes ?? []
  const help = view && needsAdvice(view) ? [words.gas, t.dangerSpoken] : []
  const question = view?.mine && allows(view, 'answer_question') ? [words.question, view.question] : []
  return [...help, text.value, state.value, nextStep.value, ...question, ...said.map(quote => quote.text)]
    .filter(Boolean)
    .join('。')
})
const span = computed(() =>
  props.order ? spanOfOrder(props.order, ledger.value) : spanOf(props.view!, entries.value, ledger.value),
)
const category = computed(() => categories.value.find(({ code }) => code === about.value.category))
const isDanger = computed(() =>
  props.order ? !!props.order.danger && ['offered', 'signed'].includes(props.order.state) : isLiveDanger(props.view!),
)
const isPossible = computed(() => !!props.view && isPossibleDanger(props.view))
/** Whoever may add to a report in its reporter's name also answers for them. */
const isAskedOfDanger = computed(
  () => isPossible.value && (props.view!.mine || (allows(props.view!, 'add_text') && !hasRole('dispatcher'))),
)
const SENDS_RESCUER = ['confirm_danger', 'classify', 'correct_category']
/** The danger that later words have told of. It leads the reporter's page for a day. */
const laterDanger = computed(() =>
  props.view?.mine
    ? entries.value
        .filter(
          ({ at, detail, step }) =>
            detail.danger_id && !SENDS_RESCUER.includes(step) && now() - Date.parse(at) < DAY_MS,
        )
        .pop()?.detail
    : undefined,
)
/** On a phone, the story tells of the orders; only one that can be acted on has a place of its own. */
const otherOrders = computed(() =>
  orders.value.filter(each => each !== props.order && (props.layout === 'desk' || each.actions?.length)),
)
/** The order whose steps stand beside the case at a desk: one's own, or the one that waits to be redirected. */
const atHand = computed(
  () => props.order ?? orders.value.find(each => props.layout === 'desk' && allows(each, 'redirect')),
)
/** After a failed check or a reopening, the department's work goes on under a new order. */
const laterOrder = computed(() => {
  const { order } = props
  const later = orders.value.filter(each => each.department === order?.department && each.cycle > order.cycle)
  return later.sort((one, other) => other.cycle - one.cycle)[0]
})
/** The order that is urged and supervised: one's own, or the case's latest. */
const steered = computed(() => props.order ?? orders.value[0])
const hasDemands = computed(
  () => steered.value?.supervision || steered.value?.parts?.some(each => each.urged_at || each.progress),
)
const steers = !props.order && (hasRole('dispatcher') || hasRole('inspector'))
/** Notes and earlier cases are for the staff of the district and of the place. */
const isAtTheCase = !props.order && !!account.value?.roles.some(role => !['department', 'hotline'].includes(role))
/** A grid worker has no desk, but must be able to tell the centre what they found at a danger. */
const hasNotes = computed(
  () => props.layout !== 'pane' && isAtTheCase && (hasDesk.value || (hasRole('grid_worker') && !!props.view?.danger)),
)
const ERASING_ROLES = ['dispatcher', 'inspector', 'clerk', 'committee', 'hotline', 'archivist'] as const
const hasErasures = props.layout !== 'pane' && !props.order && ERASING_ROLES.some(role => hasRole(role))
const isCalledOut = computed(() => isDanger.value && hasRole('grid_worker') && !props.view?.mine)

/** While the notice of a danger asks for the dispatcher's answer, the steps do not offer it again. */
const isAskedAbove = ref(false)
/** The hotline withdraws a ticket in a form of its own, with words for the city. */
const isTicket = computed(() => hasRole('hotline') && !!props.view?.city_ticket)
const isElsewhere = (name: string) =>
  (isAskedAbove.value && name.endsWith('_danger')) ||
  (steers && name === 'urge') ||
  (isTicket.value && name === 'withdraw')
const withSteps = computed(() =>
  props.view && (isAskedAbove.value || steers || isTicket.value)
    ? { ...props.view, actions: props.view.actions?.filter(each => !isElsewhere(each.step)) ?? [] }
    : props.view,
)

const NOTICE_MS = 4000
const notice = ref('')
let timer: ReturnType<typeof setTimeout> | undefined

function tell(what: string) {
  notice.value = what
  clearTimeout(timer)
  timer = setTimeout(() => (notice.value = ''), NOTICE_MS)
}

function recorded() {
  tell(t.recorded)
  refreshAll()
}

/** A browser lets a page write to the clipboard only over TLS, or on the machine itself. */
const canCopy = !!navigator.clipboard
const copyLink = () => navigator.clipboard.writeText(location.origin + location.pathname).then(() => tell(t.copied))
const offices = ref<{ $el: HTMLElement }>()
function showOffices() {
  offices.value?.$el.scrollIntoView({ block: 'center' })
  offices.value?.$el.querySelector('a')?.focus()
}
provide(
  IS_DISPUTED,
  computed(() => addedSinceResult(lines.value).length > 0),
)
</script>

<template>
  <article class="case" :class="`on-${layout}`">
    <Heading v-if="isPhone" :view="view" :about="about" :state="state" />
    <template v-else>
      <header>
        <Letterhead v-if="layout === 'desk'" on-paper />
        <p class="soft top">
          <strong>{{ state }}</strong>
          <template v-if="layout === 'desk'">
            <button v-if="canCopy" type="button" class="button plain unprinted" @click="copyLink">{{ t.copyLink }}</button>
            <PrintButton class="plain">{{ t.print }}</PrintButton>
          </template>
          <DossierButton v-if="view && (hasRole('archivist') || hasRole('inspector'))" :of="caseId" />
        </p>
        <h2>{{ isLong ? titleOf(text) : text }}</h2>
      </header>
      <aside :aria-label="t.mayNow">
        <Due v-if="span" :span="span" :provisional="!!about.provisional" :is-decided="!!view?.decision?.due_on" :category="category" />
        <div class="now unprinted">
          <Parts v-if="atHand" :order="atHand" :names="names" />
          <CallReporter v-if="order" :order="order" :anonymous="!!view?.anonymous" />
          <AddedSince v-if="view && allows(view, 'pass_check')" :added="addedSinceResult(lines)" />
          <Steer v-if="steers && view" :view="view" :order="steered" :names="names" @done="recorded" />
          <details v-if="view?.state === 'answered' && view.waits_for === 'grid_worker' && hasRole('dispatcher')" class="fold">
            <summary>{{ t.askTheChecker }}</summary>
            <p class="soft">{{ t.askTheCheckerHow }}</p>
            <div class="stack"><LocalOffices :place="view.grid" /></div>
          </details>
          <slot name="now"><DeskSteps v-model="step" :view="withSteps" :order="atHand" @done="recorded" /></slot>
        </div>
        <Earlier v-if="layout === 'desk' && isAtTheCase" :of="caseId" />
      </aside>
    </template>

    <div class="whole">
      <p v-if="view?.rescue_id && !order"><a :href="`/cases/${view.rescue_id}`"><strong>{{ t.rescue }}</strong></a></p>
      <p v-if="laterDanger" role="status"><a :href="`/cases/${laterDanger.danger_id}`"><strong>{{ t.laterDanger }}</strong></a></p>
      <DangerQuestion v-if="isAskedOfDanger" :of="caseId" :denied="!!view?.danger_denied" :for-caller="!hasRole('resident') && !isPhone" />
      <Emergency v-else-if="view && (needsAdvice(view) || laterDanger)" :reason="isDanger || laterDanger ? words.dangerHeard : words.dangerOpen" />
      <AskPlace v-if="isPhone && view?.mine && isDanger && !view.danger_denied && !allows(view, 'answer_question')" :of="caseId" :is-missing="lacksPlace(view)" />
      <Dangers v-if="hasRole('dispatcher')" :only="caseId" @asks="isAskedAbove = $event" />
      <DangerNotice v-if="isDanger && !isAskedOfDanger && !isAskedAbove && !view?.mine && !hasRole('resident')" />
      <p v-if="isDanger && steers && view?.lead && !view.rescue_id && !isAskedAbove" class="unprinted"><RescuerPhone :department="view.lead" :community="view.community" :name="names.department(view.lead, view.updated_at)" /></p>
      <CallInDanger v-if="isDanger && view && !view.mine && !order" :of="caseId" :confidential="!!view.confidential" :anonymous="view.anonymous" beside-watch />
      <Emergency v-if="isCalledOut" calm :reason="t.dangerOnTheSpot" />
      <Course v-if="layout === 'desk' && view && !order?.sandbox" :view="view" :entries="entries" :late="!!span && span.due < now()" :who="entry => whoOf(entry, names)" />
      <Origin v-if="!order || order.danger || order.urgency === 'U'" :case-id="caseId" :urgent="!!order || !!view?.danger" />
      <p v-if="laterOrder"><a class="button" :href="`/orders/${laterOrder.order_id}`">{{ t.laterOrder(laterOrder.cycle) }}</a></p>
      <Redirected v-if="order?.history?.length" :order="order" :orders="orders" :names="names" />
      <p v-if="view?.urged_at && view.due_at" class="urged">{{ t.urged(view.times_urged ?? 1, formatDateTime(view.urged_at)) }}</p>
      <Demands v-if="steered && hasDemands" :order="steered" :orders="orders" :names="names" :own="!!order" />
      <AtCentre v-if="steers" :of="caseId" :shown="!!steered?.supervision" />
      <p v-if="nextStep" class="unprinted" role="status"><strong>{{ nextStep }}</strong></p>
      <Standing v-if="view" :view="view" :lines="lines" />
      <p v-else class="soft">{{ t.handedOn }}</p>
      <Doubts v-if="view && (view.time_claim || (view.mine && view.score) || allows(view, 'pass_check'))" :view="view" :entries="entries" @done="recorded" />
      <template v-if="isPhone">
        <button v-if="view && !order && hasRole('resident')" type="button" class="button plain unprinted" @click="showOffices">{{ t.whomToRing }}</button>
        <CrewNotes v-if="order" :order="order" />
        <Parts v-if="order" :order="order" :names="names" />
        <ReporterForm v-if="view?.mine" :case="view" :lines="lines" />
      </template>

      <div class="report" :class="{ card: isPhone }">
        <p v-if="isPhone || isLong" class="text">{{ text }}</p>
        <p v-if="view?.merged_count" class="soft">{{ t.alsoReported(view.merged_count) }}</p>
        <Added v-slot="addition" :added="addedOf(lines)"><UseAsPlace v-if="view && allows(view, 'correct_place')" :view="view" :text="addition.text" @done="recorded" /></Added>
        <Decided v-if="view?.decision" :decision="view.decision" />
        <Notice v-if="view?.confidential && (view.text || !view.withheld)" :view="view" />
        <p v-else-if="view?.withheld && hasRole('resident')" class="soft">{{ t.isOfAnother }}</p>
        <p v-else-if="view?.withheld" class="soft">{{ t.isNotForRole }}</p>
        <Pictures :files="files.filter(each => !isOfMerged(each, view))" :view="view" :is-lead="isLead" @done="recorded" />
        <Facts :view="view" :about="view ?? about" :names="names" :is-to-do="['offered', 'signed'].includes(order?.state ?? '')" />
        <ReadAloud v-if="isPhone && !order" :text="spoken" />
      </div>
      <template v-if="isPhone">
        <CheckForm v-if="view && hasRole('grid_worker') && allows(view, 'pass_check')" :case="view" :lines="lines" />
        <CallReporter v-if="order" :order="order" :anonymous="!!view?.anonymous" />
        <Steer v-if="steers && view" :view="view" :order="steered" :names="names" @done="recorded" />
        <PhoneSteps v-model="step" :view="withSteps" :order="order" :title="text" @done="recorded" />
      </template>
      <Offices v-if="isPhone && view && !order && (hasRole('resident') || isCalledOut)" ref="offices" :place="view.confidential ? '' : (view.grid ?? '')" />
      <Inside v-if="order" :order="order" :class="{ card: isPhone }" />
      <slot :lines="lines" />
      <Orders v-if="otherOrders.length" :orders="otherOrders" :anonymous="!!view?.anonymous" :at-hand="atHand" :redirects="redirectsIn(entries)" :ledger="ledger" :names="names" :class="{ card: isPhone }" @done="recorded" />
      <Story v-if="lines.length" :lines="lines" :class="{ card: isPhone }" />
      <Merged v-if="view?.merged_count" :view="view" :files="files.filter(each => isOfMerged(each, view))" :names="names" :class="{ card: isPhone }" />
      <Notes v-if="hasNotes" :of="caseId" :class="{ card: isPhone }" />
      <Erasures v-if="hasErasures && view && !view.withheld" :of="caseId" :files="files.filter(file => view?.evidence.some(each => each.media_id === file.media_id))" :class="{ card: isPhone }" />
      <Seal v-if="layout === 'desk' && view?.seal && !order" :of="caseId" />
    </div>
    <p class="told unprinted" role="status">{{ notice }}</p>
  </article>
</template>

<style scoped>
.case,
.whole,
.report,
.now,
aside {
  display: grid;
  align-content: start;
  gap: var(--gap-4);
  grid-template-columns: minmax(0, 1fr);
}
/* What is there for screen readers alone must scroll with the page. */
.case {
  position: relative;
}
.on-desk,
.on-pane,
.on-desk .whole,
.on-pane .whole,
aside {
  gap: var(--gap-6);
}
.on-desk,
.on-pane {
  --picture-width: 12rem;

  padding: var(--gap-6);
}
.on-desk {
  --picture-width: 16rem;

  min-height: 100%;
  max-width: 88rem;
  margin: 0 auto;
  padding: var(--gap-6) var(--gap-8) var(--gap-12);
  background: var(--paper);
  box-shadow: 0 0 0 100vmax var(--paper);
  clip-path: inset(0 -100vmax);
}
.top {
  display: flex;
  align-items: center;
  gap: var(--gap-2);
}
.top .button {
  padding: 0 var(--gap-2);
  font-weight: 400;
}
header h2 {
  font-size: var(--size-xl);
}
header h2,
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.case :deep(h3) {
  margin: 0;
  font-size: var(--size-m);
}
.urged {
  color: var(--lantern);
  font-weight: 600;
}
.told {
  position: fixed;
  right: var(--gap-6);
  bottom: var(--gap-6);
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--ink);
  color: var(--paper);
}
.on-phone .told {
  bottom: 5.5rem;
}
.told:empty,
.now:empty {
  display: none;
}
@media screen and (min-width: 60rem) {
  .on-desk {
    gap: var(--gap-6) var(--gap-12);
    grid-template: auto 1fr / minmax(0, 1fr) 21rem;
  }
  .on-desk > aside {
    grid-area: 1 / 2 / 3;
  }
}
@media screen and (min-width: 75rem) {
  .on-pane {
    max-width: 68rem;
    margin: 0 auto;
    padding: var(--gap-8);
    gap: var(--gap-6) var(--gap-8);
    grid-template: auto 1fr / minmax(0, 1fr) 19rem;
  }
  .on-pane > aside {
    grid-area: 1 / 2 / 3;
  }
}
@media print {
  .on-desk {
    padding: 0;
  }
}
</style>
