<script setup lang="ts">
import { computed, defineAsyncComponent, provide, ref, watchEffect } from 'vue'
import { refreshAll } from '../api/query'
import { allows } from '../api/steps'
import type { CaseView, DepartmentOrder, OrderView } from '../api/types'
import { CaseOrigin } from '../care/lazyComponents'
import { isLiveDanger, isPossibleDanger, lacksPlace, needsAdvice } from '../danger/state'
import { caseTitle } from '../district/caseTitle'
import { Letterhead } from '../district/lazyLetterhead'
import { hasOwnWords } from '../district/procedures/procedureOf'
import { stateName } from '../district/procedures/words'
import PrintButton from '../print/PrintButton.vue'
import { hasDesk } from '../router/router'
import { account, categories, hasRole } from '../session/session'
import { awaitsRedirect } from '../steps/caseState'
import { IS_DISPUTED } from '../steps/disputed'
import { DAY_MS, now } from '../time/clock'
import { formatDateTime } from '../time/format'
import { certaintyOf } from '../ui/danger/certainty'
import DangerNotice from '../ui/danger/DangerNotice.vue'
import Emergency from '../ui/Emergency.vue'
import { words } from '../words/words'
import { ABSENCES, mayRing } from './absence/absences'
import Additions from './Additions.vue'
import { MAX_HEADING_LENGTH, caseDeadline, orderDeadline, firstSentence } from './course'
import Deadline from './Deadline.vue'
import Facts from './Facts.vue'
import { isAnswered } from './incident/state'
import { useNames } from './names'
import { nextStepMessage } from './nextStep'
import { optimisticState } from './order'
import { isFromMergedReport } from './pictures'
import type { Wording } from './proceedings/wording'
import { useCaseRecord } from './record'
import { markMessagesReadWhileOpen } from './seen'
import StatusSummary from './StatusSummary.vue'
import {
  extractAdditions,
  addedSinceResult,
  findExplainingEvent,
  redirectNumbers,
  buildTimeline,
  actorName,
  type TimelineLine,
} from './timeline'
import Timeline from './Timeline.vue'
import { t } from './words'

/** The page of a case, for every role. The server decides what the user sees and may do. */
const props = defineProps<{
  /** Null for a department after the case has moved to another one. */
  view: CaseView | null
  /** The department's own order. */
  order?: DepartmentOrder
  /** A `pane` is shown beside a list, which supplies its own actions in the `now` slot. */
  layout: 'phone' | 'desk' | 'pane'
}>()
/** The action whose form is open, or empty. */
const step = defineModel<string>('step', { default: '' })
defineSlots<{ now?(steps: { replaced: string[] }): unknown; default?(story: { lines: TimelineLine[] }): unknown }>()

const DangerAlarm = defineAsyncComponent(() => import('./alarms/DangerAlarm.vue'))
const DangerQuestion = defineAsyncComponent(() => import('./danger/DangerQuestion.vue'))
const RescuerPhone = defineAsyncComponent(() => import('./danger/RescuerPhone.vue'))
const CallInDanger = defineAsyncComponent(() => import('./centre/CallInDanger.vue'))
const CallReporter = defineAsyncComponent(() => import('./handling/CallReporter.vue'))
const DecisionOrigin = defineAsyncComponent(() => import('./handling/DecisionOrigin.vue'))
const ResultWarnings = defineAsyncComponent(() => import('./doubts/ResultWarnings.vue'))
const RedirectNotice = defineAsyncComponent(() => import('./handling/RedirectNotice.vue'))
const TakeoverNotice = defineAsyncComponent(() => import('./handling/TakeoverNotice.vue'))
const AddToAddressButton = defineAsyncComponent(() => import('./handling/AddToAddressButton.vue'))
const Pictures = defineAsyncComponent(() => import('./Pictures.vue'))
const AbsenceNotice = defineAsyncComponent(() => import('./absence/AbsenceNotice.vue'))
const KeptNotice = defineAsyncComponent(() => import('./confidential/KeptNotice.vue'))
const ConfidentialNotice = defineAsyncComponent(() => import('./confidential/ConfidentialNotice.vue'))
const AddedSince = defineAsyncComponent(() => import('./steps/AddedSince.vue'))
const Proceeding = defineAsyncComponent(() => import('./proceedings/Proceeding.vue'))
const IncidentCard = defineAsyncComponent(() => import('../incident/IncidentCard.vue'))
const Outcome = defineAsyncComponent(() => import('./outcome/Outcome.vue'))
const Orders = defineAsyncComponent(() => import('./Orders.vue'))
const MergedReports = defineAsyncComponent(() => import('./MergedReports.vue'))
const IncidentUpdates = defineAsyncComponent(() => import('./incident/Updates.vue'))
const PlanNotice = defineAsyncComponent(() => import('./plan/PlanNotice.vue'))
const OrderParts = defineAsyncComponent(() => import('./OrderParts.vue'))
const CentreSupervision = defineAsyncComponent(() => import('./steering/CentreSupervision.vue'))
const CrewNotes = defineAsyncComponent(() => import('./steering/CrewNotes.vue'))
const OrderSupervision = defineAsyncComponent(() => import('./steering/OrderSupervision.vue'))
const AssignmentAndNotes = defineAsyncComponent(() => import('./steering/AssignmentAndNotes.vue'))
const SupervisorActions = defineAsyncComponent(() => import('./steering/SupervisorActions.vue'))
// A pane shows none of these.
const StageProgress = defineAsyncComponent(() => import('./StageProgress.vue'))
const DeskSteps = defineAsyncComponent(() => import('./steps/DeskSteps.vue'))
const LocalOffices = defineAsyncComponent(() => import('../district/offices/LocalOffices.vue'))
const DossierButton = defineAsyncComponent(() => import('./dossier/DossierButton.vue'))
const EarlierCases = defineAsyncComponent(() => import('./EarlierCases.vue'))
const Notes = defineAsyncComponent(() => import('./Notes.vue'))
const Erasures = defineAsyncComponent(() => import('./erasure/Erasures.vue'))
const Seal = defineAsyncComponent(() => import('./Seal.vue'))
const CheckForm = defineAsyncComponent(() => import('./steps/CheckForm.vue'))
const AskPlace = defineAsyncComponent(() => import('./steps/AskPlace.vue'))
const Offices = defineAsyncComponent(() => import('../district/offices/Offices.vue'))
const ReadAloud = defineAsyncComponent(() => import('../ui/ReadAloud.vue'))
const PhoneHeader = defineAsyncComponent(() => import('./PhoneHeader.vue'))
const PhoneSteps = defineAsyncComponent(() => import('./steps/PhoneSteps.vue'))
const ReporterForm = defineAsyncComponent(() => import('./steps/ReporterForm.vue'))
const isPhone = props.layout === 'phone'
/** False only for a co-handling department, whose order comes without the lead's part. */
const isLead = computed(() => !props.order?.parts?.length || props.order.parts.some(({ part }) => part === 'lead'))
const subject = computed(() => props.order ?? props.view!)
const caseId = subject.value.case_id
const names = useNames(() => props.view ?? props.order)
const withLedger = !isPhone
const { entries, orders, files, ledger } = useCaseRecord(caseId, () => props.order, withLedger)
markMessagesReadWhileOpen(caseId, entries, () => props.view?.mine)

const procedure = computed(() => props.view?.restriction?.procedure ?? 'repair')
const ownWording = ref<Wording | null>(null)
const wording = computed(() => (hasProceeding.value ? ownWording.value : null))
const nextSteps = ref<HTMLElement | null>(null)
const text = computed(() => caseTitle(props.view?.text, subject.value))
const isTooLongForHeading = computed(
  () =>
    text.value.length > MAX_HEADING_LENGTH ||
    (procedure.value === 'application' && firstSentence(text.value) !== text.value) ||
    (!!props.view?.decision && text.value.includes('\n')),
)
const stateLabel = computed(() => {
  const { order, view } = props
  if (!order && awaitsRedirect(view!)) return orders.value[0]?.state === 'recalled' ? t.recalled : t.returned
  if (!order) return wording.value?.state || stateName(view!)
  const marks = [order.sandbox && t.sandbox, order.cycle > 1 && t.cycle(order.cycle)]
  return [words.orderStates[optimisticState(order)], ...marks].filter(Boolean).join(' · ')
})
const timelineLines = computed(() =>
  buildTimeline(entries.value, orders.value, names, props.view ?? subject.value).filter(
    line => !(isPhone && line.isUnused),
  ),
)
const nextStep = computed(() => (props.view ? nextStepMessage(props.view, props.order, timelineLines.value) : ''))
/** What to do about the dangers that the user's own report names. */
const advice = ref('')
const readAloudText = computed(() => {
  const { view } = props
  const quotes = findExplainingEvent(timelineLines.value, view?.state ?? '')?.quotes ?? []
  const help = view && needsAdvice(view) ? [advice.value, t.dangerSpoken] : []
  const question = view?.mine && allows(view, 'answer_question') ? [words.question, view.question] : []
  return [...help, text.value, stateLabel.value, nextStep.value, ...question, ...quotes.map(quote => quote.text)]
    .filter(Boolean)
    .join('。')
})
const deadline = computed(() =>
  props.order ? orderDeadline(props.order, ledger.value) : caseDeadline(props.view!, entries.value, ledger.value),
)
/** The category as it is defined today, unless its code has got another meaning. */
const category = computed(() => {
  const found = categories.value.find(({ code }) => code === subject.value.category)
  const meaning = props.view?.traits?.meaning ?? props.order?.meaning
  return !meaning || meaning === (found?.traits?.meaning ?? 1) ? found : undefined
})
const isDanger = computed(() =>
  props.order ? !!props.order.danger && ['offered', 'signed'].includes(props.order.state) : isLiveDanger(props.view!),
)
const mayBeDanger = computed(() => !!props.view && isPossibleDanger(props.view))
/** Ask whether somebody is in danger: the reporter, or staff who may add text on their behalf. */
const showsDangerQuestion = computed(
  () => mayBeDanger.value && (props.view!.mine || (allows(props.view!, 'add_text') && !hasRole('dispatcher'))),
)
const RESCUE_DISPATCH_STEPS = ['confirm_danger', 'classify', 'correct_category']
/** A danger detected in text that the reporter added later. It tops the reporter's page for a day. */
const laterDanger = computed(() => {
  if (!props.view?.mine) return undefined
  const recent = entries.value.filter(({ at }) => now() - Date.parse(at) < DAY_MS)
  return recent.filter(({ detail, step }) => detail.danger_id && !RESCUE_DISPATCH_STEPS.includes(step)).pop()?.detail
})
watchEffect(async () => {
  const added = laterDanger.value ? timelineLines.value.flatMap(line => line.quotes).map(quote => quote.text) : []
  const reported = props.view?.mine && (props.view.danger || laterDanger.value) ? [text.value, ...added].join('。') : ''
  const rules = reported ? await import('../danger/advice').catch(() => null) : null
  advice.value = rules?.adviceFor(reported) ?? ''
})
/** The full desk page lists all other orders. Smaller layouts list only those with actions. */
const otherOrders = computed(() =>
  orders.value.filter(order => order !== props.order && (props.layout === 'desk' || order.actions?.length)),
)
/** The order whose actions appear in the sidebar: the user's own, or one that needs redirecting. */
const activeOrder = computed(
  () => props.order ?? orders.value.find(order => props.layout === 'desk' && allows(order, 'redirect')),
)
/** The department's newest order of a later cycle, issued after a failed check or a reopening. */
const laterOrder = computed(() => {
  const { order } = props
  const later = orders.value.filter(each => each.department === order?.department && each.cycle > order.cycle)
  return later.sort((a, b) => b.cycle - a.cycle)[0]
})
/** The order that urging and supervision apply to: the user's own, or the latest. */
const supervisedOrder = computed(() => props.order ?? orders.value[0])
const isUrgedOrSupervised = computed(
  () =>
    supervisedOrder.value?.supervision || supervisedOrder.value?.parts?.some(part => part.urged_at || part.progress),
)
const hasChangedHands = computed(
  () =>
    ['classified', 'in_progress', 'suspended'].includes(props.view?.state ?? '') &&
    redirectNumbers(entries.value).size > 0,
)
const canSupervise = !props.order && (hasRole('dispatcher') || hasRole('inspector'))
/** Only district and community staff see internal notes and earlier cases. */
const isCaseStaff = !props.order && !!account.value?.roles.some(role => !['department', 'hotline'].includes(role))
/** Internal notes show to desk staff, and to a grid worker who must tell the centre what they found at a danger. */
const showsNotes = computed(
  () => props.layout !== 'pane' && isCaseStaff && (hasDesk.value || (hasRole('grid_worker') && !!props.view?.danger)),
)
const ERASING_ROLES = ['dispatcher', 'inspector', 'clerk', 'committee', 'hotline', 'archivist'] as const
const showsErasures = props.layout !== 'pane' && !props.order && ERASING_ROLES.some(role => hasRole(role))
const isResponder = computed(() => isDanger.value && hasRole('grid_worker') && !props.view?.mine)

/** While the danger banner asks the dispatcher to decide, the same actions are hidden elsewhere. */
const hasDangerBanner = ref(false)
const isHotlineTicket = computed(() => hasRole('hotline') && !!props.view?.city_ticket)
const hasProceeding = computed(() => !!props.view && hasOwnWords(props.view) && !props.order?.sandbox)
const stepsOfProceeding = ref<string[]>([])
/** Whether a step has its own control: in the danger banner, the supervisor's actions, a ticket or a procedure. */
const isOfferedElsewhere = (name: string) =>
  (hasProceeding.value && stepsOfProceeding.value.includes(name)) ||
  (hasDangerBanner.value && name.endsWith('_danger')) ||
  (canSupervise && name === 'urge') ||
  (isHotlineTicket.value && name === 'withdraw')
const viewForActions = computed(
  () =>
    props.view && { ...props.view, actions: props.view.actions?.filter(({ step }) => !isOfferedElsewhere(step)) ?? [] },
)
const withoutReplacedSteps = <Order extends OrderView>(order: Order): Order =>
  isOfferedElsewhere('complete')
    ? { ...order, actions: order.actions?.filter(({ step }) => step !== 'complete') ?? [] }
    : order
const orderForActions = computed(() => activeOrder.value && withoutReplacedSteps(activeOrder.value))
const erasableFiles = computed(() =>
  files.value.filter(file => props.view?.evidence.some(({ media_id }) => media_id === file.media_id)),
)

const TOAST_MS = 4000
const toast = ref('')
let toastTimer: ReturnType<typeof setTimeout> | undefined

function showToast(message: string) {
  toast.value = message
  clearTimeout(toastTimer)
  toastTimer = setTimeout(() => (toast.value = ''), TOAST_MS)
}

function onStepDone() {
  showToast(t.recorded)
  refreshAll()
}

/** The clipboard is available only over HTTPS or on localhost. */
const canCopy = !!navigator.clipboard
const copyLink = () =>
  navigator.clipboard.writeText(location.origin + location.pathname).then(() => showToast(t.copied))
const offices = ref<{ $el: HTMLElement }>()
function showOffices() {
  offices.value?.$el.scrollIntoView({ block: 'center' })
  offices.value?.$el.querySelector('a')?.focus()
}
provide(
  ABSENCES,
  computed(() => props.view?.absences ?? []),
)
provide(
  IS_DISPUTED,
  computed(() => addedSinceResult(timelineLines.value).length > 0),
)
</script>

<template>
  <article class="case" :class="`on-${layout}`">
    <PhoneHeader v-if="isPhone" :view="view" :subject="subject" :state="stateLabel" />
    <template v-else>
      <header>
        <Letterhead v-if="layout === 'desk'" on-paper />
        <p class="soft top">
          <strong>{{ stateLabel }}</strong>
          <template v-if="layout === 'desk'">
            <button v-if="canCopy" type="button" class="button plain unprinted" @click="copyLink">
              {{ t.copyLink }}
            </button>
            <PrintButton class="plain">{{ t.print }}</PrintButton>
          </template>
          <DossierButton v-if="view && (hasRole('archivist') || hasRole('inspector'))" :case-id="caseId" />
        </p>
        <h2>{{ isTooLongForHeading ? firstSentence(text) : text }}</h2>
      </header>
      <aside :aria-label="t.mayNow">
        <Deadline
          v-if="deadline"
          :span="deadline"
          :provisional="!!subject.provisional"
          :is-decided="!!view?.decision?.due_on"
          :has-own-dates="hasProceeding"
          :category="category"
        />
        <div class="now unprinted">
          <OrderParts v-if="activeOrder" :order="activeOrder" :names="names" />
          <CallReporter v-if="order && mayRing(view)" :order="order" :anonymous="!!view?.anonymous" />
          <AddedSince v-if="view && allows(view, 'pass_check')" :added="addedSinceResult(timelineLines)" />
          <SupervisorActions
            v-if="canSupervise && view"
            :view="view"
            :order="supervisedOrder"
            :names="names"
            @done="onStepDone"
          />
          <details
            v-if="view?.state === 'answered' && view.waits_for === 'grid_worker' && hasRole('dispatcher')"
            class="fold"
          >
            <summary>{{ t.askTheChecker }}</summary>
            <p class="soft">{{ t.askTheCheckerHow }}</p>
            <div class="stack"><LocalOffices :place="view.grid" /></div>
          </details>
          <slot name="now" :replaced="hasProceeding ? stepsOfProceeding : []">
            <DeskSteps v-model="step" :view="viewForActions" :order="orderForActions" @done="onStepDone">
              <div ref="nextSteps" class="now" />
            </DeskSteps>
          </slot>
        </div>
        <EarlierCases v-if="layout === 'desk' && isCaseStaff" :case-id="caseId" />
      </aside>
    </template>

    <div class="whole">
      <p v-if="view?.rescue_id && !order">
        <a :href="`/cases/${view.rescue_id}`">
          <strong>{{ t.rescue }}</strong>
        </a>
      </p>
      <p v-if="laterDanger" role="status">
        <a :href="`/cases/${laterDanger.danger_id}`">
          <strong>{{ t.laterDanger }}</strong>
        </a>
      </p>
      <DangerQuestion
        v-if="showsDangerQuestion"
        :of="caseId"
        :denied="!!view?.danger_denied"
        :advice="advice"
        :for-caller="!hasRole('resident') && !isPhone"
      />
      <Emergency
        v-else-if="view && (needsAdvice(view) || laterDanger)"
        :advice="advice"
        :reason="isDanger || laterDanger ? words.dangerHeard : words.dangerOpen"
      />
      <AskPlace
        v-if="isPhone && view?.mine && isDanger && !view.danger_denied && !allows(view, 'answer_question')"
        :of="caseId"
        :is-missing="lacksPlace(view)"
      />
      <DangerAlarm v-if="hasRole('dispatcher')" :only="caseId" @asks="hasDangerBanner = $event" />
      <DangerNotice
        v-if="isDanger && !showsDangerQuestion && !hasDangerBanner && !view?.mine && !hasRole('resident')"
        :certainty="certaintyOf(view ?? subject)"
      />
      <p v-if="isDanger && canSupervise && view?.lead && !view.rescue_id && !hasDangerBanner" class="unprinted">
        <RescuerPhone
          :department="view.lead"
          :community="view.community"
          :name="names.department(view.lead, view.updated_at)"
        />
      </p>
      <CallInDanger
        v-if="isDanger && view && !view.mine && !order"
        :of="caseId"
        :confidential="!!(view.confidential || view.restriction?.audience)"
        :anonymous="view.anonymous"
        beside-watch
      />
      <Emergency v-if="isResponder" calm :reason="t.dangerOnTheSpot" />
      <AbsenceNotice v-if="view?.absences?.length" :view="view" />
      <IncidentCard v-if="view?.incident_id" :id="view.incident_id" :view="view" />
      <IncidentUpdates
        v-if="view?.incident_id === caseId && (order ? isLead : hasRole('dispatcher'))"
        :id="caseId"
        :is-answered="isAnswered(view)"
      />
      <Outcome v-if="view && (view.master_id || view.merged_count)" :view="view" />
      <StageProgress
        v-if="layout === 'desk' && view && !order?.sandbox"
        :view="view"
        :entries="entries"
        :late="!!deadline && deadline.due < now()"
        :actor-name="entry => actorName(entry, names)"
      />
      <CaseOrigin
        v-if="!order || order.danger || order.urgency === 'U'"
        :case-id="caseId"
        :urgent="!!order || !!view?.danger"
      />
      <p v-if="laterOrder">
        <a class="button" :href="`/orders/${laterOrder.order_id}`">{{ t.laterOrder(laterOrder.cycle) }}</a>
      </p>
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
        :key="procedure"
        :case-view="view"
        :order="order"
        :next-steps="nextSteps"
        @wording="ownWording = $event"
        @replaces="stepsOfProceeding = $event"
        @done="onStepDone"
      />
      <StatusSummary v-if="view" :view="view" :lines="timelineLines" :omits-result="!!wording?.showsResult" />
      <p v-else class="soft">{{ t.handedOn }}</p>
      <ResultWarnings
        v-if="view && (view.time_claim || (view.mine && view.score) || allows(view, 'pass_check'))"
        :view="view"
        :entries="entries"
        @done="onStepDone"
      />
      <template v-if="isPhone">
        <button
          v-if="view && !order && hasRole('resident')"
          type="button"
          class="button plain unprinted"
          @click="showOffices"
        >
          {{ t.whomToRing }}
        </button>
        <CrewNotes v-if="order" :order="order" />
        <OrderParts v-if="order" :order="order" :names="names" />
        <ReporterForm v-if="view?.mine" :case="view" :lines="timelineLines" />
      </template>

      <div class="report" :class="{ card: isPhone }">
        <p v-if="isPhone || isTooLongForHeading" class="text">{{ text }}</p>
        <p v-if="view?.merged_count" class="soft">{{ t.alsoReported(view.merged_count) }}</p>
        <Additions v-slot="addition" :added="extractAdditions(timelineLines)">
          <AddToAddressButton
            v-if="view && allows(view, 'correct_place')"
            :view="view"
            :text="addition.text"
            @done="onStepDone"
          />
        </Additions>
        <DecisionOrigin v-if="view?.decision" :decision="view.decision" />
        <ConfidentialNotice v-if="view?.confidential && (view.text || !view.withheld)" :view="view" />
        <p v-else-if="view?.withheld && hasRole('resident')" class="soft">{{ t.isOfAnother }}</p>
        <KeptNotice v-else-if="view?.kept_for && !hasRole('resident')" :view="view" />
        <p v-else-if="view?.withheld" class="soft">{{ t.isNotForRole }}</p>
        <Pictures
          v-if="files.length"
          :files="
            files.filter(
              each =>
                !isFromMergedReport(each, view) &&
                !(each.kind === 'photo' && each.url && wording?.shownPhotos.includes(each.media_id)),
            )
          "
          :view="view"
          :is-lead="isLead"
          @done="onStepDone"
        />
        <Facts
          :view="view"
          :subject="view ?? subject"
          :names="names"
          :is-work-open="['offered', 'signed'].includes(order?.state ?? '')"
        />
        <ReadAloud v-if="isPhone && !order" :text="readAloudText" />
      </div>
      <template v-if="isPhone">
        <CheckForm
          v-if="view && hasRole('grid_worker') && allows(view, 'pass_check')"
          :case="view"
          :lines="timelineLines"
        />
        <CallReporter v-if="order && mayRing(view)" :order="order" :anonymous="!!view?.anonymous" />
        <SupervisorActions
          v-if="canSupervise && view"
          :view="view"
          :order="supervisedOrder"
          :names="names"
          @done="onStepDone"
        />
        <PhoneSteps v-model="step" :view="viewForActions" :order="orderForActions" :title="text" @done="onStepDone" />
      </template>
      <Offices
        v-if="isPhone && view && !order && (hasRole('resident') || isResponder)"
        ref="offices"
        :place="view.confidential ? '' : (view.grid ?? '')"
      />
      <AssignmentAndNotes v-if="order" :order="order" :class="{ card: isPhone }" />
      <slot :lines="timelineLines" />
      <Orders
        v-if="otherOrders.length"
        :orders="otherOrders.map(each => (each === activeOrder ? each : withoutReplacedSteps(each)))"
        :anonymous="!!view?.anonymous"
        :active-order="activeOrder"
        :redirects="redirectNumbers(entries)"
        :ledger="ledger"
        :names="names"
        :class="{ card: isPhone }"
        @done="onStepDone"
      />
      <Timeline v-if="timelineLines.length" :lines="timelineLines" :class="{ card: isPhone }" />
      <MergedReports
        v-if="view?.merged_count"
        :view="view"
        :files="files.filter(each => isFromMergedReport(each, view))"
        :names="names"
        :class="{ card: isPhone }"
      />
      <Notes v-if="showsNotes" :case-id="caseId" :class="{ card: isPhone }" />
      <Erasures
        v-if="showsErasures && view && !view.withheld"
        :case-id="caseId"
        :files="erasableFiles"
        :class="{ card: isPhone }"
      />
      <Seal v-if="layout === 'desk' && view?.seal && !order" :case-id="caseId" />
    </div>
    <p class="told unprinted" role="status">{{ toast }}</p>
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
