import { computed, ref, type ComputedRef, type Ref } from 'vue'
import type { CaseView, Point } from '../../api/types'
import { procedureOf } from '../../district/procedures/procedureOf'
import { sleep } from '../../lib/async'
import { currentPosition, offsetInMetres } from '../../place/geolocation'

/** The server's limit, checked here too because an offline phone would learn of the refusal too late. */
export const MAX_DISTANCE_M = 200
/** A phone indoors, or one that waits for permission, may take much longer. A late position still counts. */
const PATIENCE_MS = 3000

interface CheckPosition {
  position: ComputedRef<Point | null>
  isLocating: Ref<boolean>
  /** Whether the worker must give a reason: they are far from the marked place, or their position is unknown. */
  needsReason: ComputedRef<boolean>
  locate: () => Promise<void>
}

/**
 * Track the position of a check. A correction keeps its earlier position `madeAt`, unless only the current one is near
 * the case.
 */
export function useCheckPosition(view: () => CaseView, madeAt: () => Point | null): CheckPosition {
  const latest = ref<Point | null>(null)
  const isLocating = ref(false)

  function isAccepted(point: Point | null): boolean {
    const { actions, point: marked } = view()
    const needs = actions?.find(({ step }) => step === 'pass_check')?.needs ?? []
    // The server insists only for events and components, but every repair is checked on site.
    if (!needs.includes('point') && !(marked && procedureOf(view()) === 'repair')) return true
    return !!point && (!marked || Math.hypot(...offsetInMetres(point, marked)) <= MAX_DISTANCE_M)
  }

  async function locate(): Promise<void> {
    isLocating.value = true
    const located = currentPosition().then(point => (latest.value = point ?? latest.value))
    await Promise.race([located, sleep(PATIENCE_MS)])
    isLocating.value = false
  }

  const position = computed(() =>
    !isAccepted(madeAt()) && isAccepted(latest.value) ? latest.value : (madeAt() ?? latest.value),
  )
  return { position, isLocating, needsReason: computed(() => !isAccepted(position.value)), locate }
}
