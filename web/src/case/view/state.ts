import { computed, inject, provide, ref, type InjectionKey } from 'vue'
import type { CaseView, DepartmentOrder, OrderView } from '../../api/types'
import { isLiveDanger } from '../../danger/state'
import { caseTitle } from '../../district/caseTitle'
import { hasOwnWords } from '../../district/procedures/procedureOf'
import { stateName } from '../../district/procedures/words'
import { account, hasRole } from '../../session/session'
import { awaitsRedirect } from '../../steps/caseState'
import { IS_DISPUTED } from '../../steps/disputed'
import { useStepTaken } from '../../steps/taken'
import { ABSENCES } from '../absence/absences'
import { useNames } from '../names'
import { nextStepMessage } from '../nextStep'
import { optimisticState } from '../order'
import { orderStateName } from '../orderState'
import type { Wording } from '../proceedings/wording'
import { useCaseRecord } from '../record'
import { markMessagesReadWhileOpen } from '../seen'
import { addedSinceResult, buildTimeline, type TimelineLine } from '../timeline'
import { t } from '../words'

interface CaseProps {
  view: CaseView | null
  order?: DepartmentOrder | undefined
  without?: string[] | undefined
}

const TOAST_MS = 4000

function useToast() {
  const toast = ref('')
  let timer: ReturnType<typeof setTimeout> | undefined

  function showToast(message: string) {
    toast.value = message
    clearTimeout(timer)
    timer = setTimeout(() => (toast.value = ''), TOAST_MS)
  }
  return { toast, showToast, hideToast: () => (toast.value = '') }
}

type Reword = (line: TimelineLine) => TimelineLine

function createState(props: CaseProps, isPhone: boolean, reword: Reword) {
  const subject = computed(() => props.order ?? props.view!)
  const caseId = subject.value.case_id
  const names = useNames(() => props.view ?? props.order)
  const record = useCaseRecord(caseId, () => props.order, !isPhone)
  const { entries, orders } = record
  markMessagesReadWhileOpen(caseId, entries, () => props.view?.mine)

  const hasProceeding = computed(() => !!props.view && hasOwnWords(props.view) && !props.order?.sandbox)
  const ownWording = ref<Wording | null>(null)
  const wording = computed(() => (hasProceeding.value ? ownWording.value : null))
  /** Until the proceeding has loaded, it is taken to end with its own conclusion. */
  const stepsOfProceeding = ref(['complete'])
  const stateLabel = computed(() => {
    const { order, view } = props
    if (!order && awaitsRedirect(view!)) return orders.value[0]?.state === 'recalled' ? t.recalled : t.returned
    if (!order) return wording.value?.state || stateName(view!)
    const marks = [order.sandbox && t.sandbox, order.cycle > 1 && t.cycle(order.cycle)]
    return [orderStateName({ ...order, state: optimisticState(order) }), ...marks].filter(Boolean).join(' · ')
  })
  const timelineLines = computed(() =>
    buildTimeline(entries.value, orders.value, names, props.view ?? subject.value)
      .filter(line => !(isPhone && line.isUnused))
      .map(reword),
  )
  const nextStep = computed(() => (props.view ? nextStepMessage(props.view, props.order, timelineLines.value) : ''))

  const canSupervise = !props.order && (hasRole('dispatcher') || hasRole('inspector'))
  /** While the danger banner asks the dispatcher to decide, the same actions are hidden elsewhere. */
  const hasDangerBanner = ref(false)
  const isDanger = computed(() =>
    props.order ? !!props.order.danger && ['offered', 'signed'].includes(props.order.state) : isLiveDanger(props.view!),
  )
  /** Whether a step has its own control: in the danger banner, the supervisor's actions, a ticket or a procedure. */
  const isOfferedElsewhere = (name: string) =>
    (hasProceeding.value && stepsOfProceeding.value.includes(name)) ||
    (hasDangerBanner.value && name.endsWith('_danger')) ||
    (canSupervise && name === 'urge') ||
    (hasRole('hotline') && !!props.view?.city_ticket && name === 'withdraw')
  const viewForActions = computed(
    () =>
      props.view && {
        ...props.view,
        actions: props.view.actions?.filter(({ step }) => !isOfferedElsewhere(step)) ?? [],
      },
  )
  const withoutReplacedSteps = <Order extends OrderView>(order: Order): Order =>
    isOfferedElsewhere('complete')
      ? { ...order, actions: order.actions?.filter(({ step }) => step !== 'complete') ?? [] }
      : order

  const { toast, showToast, hideToast } = useToast()

  const reportStep = useStepTaken()

  function confirmStep(message = t.recorded) {
    showToast(message)
    reportStep(message)
  }

  return {
    ...record,
    isPhone,
    caseId,
    view: computed(() => props.view),
    order: computed(() => props.order),
    subject,
    names,
    text: computed(() => caseTitle(props.view?.text, subject.value)),
    /** The words from which an unconfirmed place was recognised, normalised for `Highlighted`. */
    placeWords: computed(() => {
      const { mention, text = '', title = '', address } = props.view ?? {}
      const source = mention ? ({ text, title, address, home: '' }[mention.source] ?? '') : ''
      const found = [...source].slice(mention?.start, mention?.end).join('')
      return found ? [found.normalize('NFKC').toLowerCase()] : []
    }),
    stateLabel,
    timelineLines,
    nextStep,
    /** What to do about the dangers that the user's own report names. */
    advice: ref(''),
    /** False only for a co-handling department, whose order comes without the lead's part. */
    isLead: computed(() => !props.order?.parts?.length || props.order.parts.some(({ part }) => part === 'lead')),
    /** Only district and community staff see internal notes and earlier cases. */
    isCaseStaff: !props.order && !!account.value?.roles.some(role => !['department', 'hotline'].includes(role)),
    isDanger,
    isResponder: computed(() => isDanger.value && hasRole('grid_worker') && !props.view?.mine),
    hasDangerBanner,
    /** Whether a pane's bar already asks for the answer of a merged report's caller. */
    isOutcomeAskedInBar: computed(() => !!props.without?.includes('answer_outcome')),
    canSupervise,
    /** The order that urging and supervision apply to: the user's own, or the latest. */
    supervisedOrder: computed(() => props.order ?? orders.value[0]),
    hasProceeding,
    ownWording,
    wording,
    stepsOfProceeding,
    viewForActions,
    withoutReplacedSteps,
    toast,
    showToast,
    /** Hides the last step's confirmation, which would otherwise seem to be about the next step. */
    hideToast,
    confirmStep,
    onStepDone: () => confirmStep(),
  }
}

type CaseState = ReturnType<typeof createState>
const CASE_STATE: InjectionKey<CaseState> = Symbol()

/** Load what a case's view shows, and share it with the view's parts. */
export function provideCase(props: CaseProps, isPhone: boolean, reword: Reword = line => line): CaseState {
  const state = createState(props, isPhone, reword)
  provide(CASE_STATE, state)
  provide(
    ABSENCES,
    computed(() => props.view?.absences ?? []),
  )
  provide(
    IS_DISPUTED,
    computed(() => addedSinceResult(state.timelineLines.value).length > 0),
  )
  return state
}

/** Return the state of the case whose view holds the calling component. */
export const useCase = (): CaseState => inject(CASE_STATE)!
