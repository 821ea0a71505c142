import { computed, ref, shallowReactive, shallowRef, watch, type Ref } from 'vue'
import type { OpenDanger } from '../../api/types'
import { byCertainty } from '../../ui/danger/certainty'
import { dismissedVersions } from '../centre/triageDecisions'

/** The props of `DangerAlarm`. */
interface Scope {
  only?: string | undefined
  selectedIds?: string[] | undefined
}

/** Sort the unanswered dangers, and choose the one that the alarm displays. */
export function useDangerQueue(response: Ref<{ items: OpenDanger[] } | null>, scope: Scope) {
  /** Each case's version when its danger was answered in this tab. Only a newer version raises the alarm again. */
  const answeredVersions = shallowReactive(new Map<string, number>())
  const isUnanswered = ({ case_id: id, version }: OpenDanger): boolean =>
    version > Math.max(answeredVersions.get(id) ?? 0, dismissedVersions.get(id) ?? 0)
  /** On a case's page, `scope.only` limits the alarm to that case. */
  const isInScope = (danger: OpenDanger): boolean => scope.only == null || scope.only === danger.case_id
  const unanswered = computed(() => (response.value?.items ?? []).filter(each => isUnanswered(each) && isInScope(each)))
  /** Dangers that guests reported beyond the daily limit. They have a list of their own. */
  const overLimitDangers = computed(() => unanswered.value.filter(each => each.beyond_limit && !scope.only))
  const openDangers = computed(() =>
    unanswered.value.filter(each => !overLimitDangers.value.includes(each)).sort(byCertainty),
  )
  const mostCertain = computed(() => openDangers.value.filter(each => byCertainty(each, openDangers.value[0]!) === 0))
  /** The danger that the dispatcher asked to see. Cleared when the selection changes. */
  const pinnedId = ref('')
  watch(
    () => scope.selectedIds?.join(),
    () => (pinnedId.value = ''),
  )
  /**
   * The danger on display: the pinned one, or else one of the most certain. Among those, a selected one comes first,
   * then the one already shown, so that a new arrival replaces the one being read only if it is more certain.
   */
  const current = computed<OpenDanger | undefined>(
    shown =>
      openDangers.value.find(each => each.case_id === pinnedId.value) ??
      mostCertain.value.find(each => scope.selectedIds?.includes(each.case_id)) ??
      mostCertain.value.find(each => each.case_id === shown?.case_id) ??
      mostCertain.value[0],
  )
  /** Whether the danger on display has just replaced a less certain one. The next press may be meant for that one. */
  const hasDisplaced = ref(false)
  watch(
    () => current.value?.case_id,
    (id, previousId) => {
      const previous = openDangers.value.find(each => each.case_id === previousId)
      hasDisplaced.value = !!previous && id !== pinnedId.value && byCertainty(current.value!, previous) < 0
    },
  )
  function showNext() {
    const nextIndex = (openDangers.value.indexOf(current.value!) + 1) % openDangers.value.length
    pinnedId.value = openDangers.value[nextIndex]!.case_id
  }
  /**
   * For each danger, the number of the response that first listed it. The report's time cannot tell which danger is
   * newest, because an old report becomes a danger when somebody adds alarming words to it.
   */
  const arrivals = shallowRef(new Map<string, number>())
  let responseCount = 0
  watch(response, answer => {
    responseCount += 1
    arrivals.value = new Map(answer?.items.map(({ case_id: id }) => [id, arrivals.value.get(id) ?? responseCount]))
  })
  const arrivalOrder = (danger: OpenDanger): number => arrivals.value.get(danger.case_id) ?? 0
  const newestFirst = (one: OpenDanger, other: OpenDanger): number =>
    arrivalOrder(other) - arrivalOrder(one) || Date.parse(other.reported_at) - Date.parse(one.reported_at)
  const certainFirst = (one: OpenDanger, other: OpenDanger): number =>
    byCertainty(one, other) || newestFirst(one, other)
  const others = computed(() => openDangers.value.filter(each => each !== current.value).sort(certainFirst))

  return {
    answeredVersions,
    unanswered,
    overLimitDangers,
    openDangers,
    current,
    others,
    pinnedId,
    hasDisplaced,
    showNext,
    certainFirst,
  }
}
