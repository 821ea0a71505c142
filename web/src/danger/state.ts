import type { CaseSummary } from '../api/types'
import { certaintyOf, type Certainty } from '../ui/danger/certainty'

/** 处置: the last stage before a department has answered. A case's `step` is the number of its stage. */
const HANDLING_STEP = 3
/** 结案: the stage of a closed case. */
const CLOSED_STEP = 5

/** Return whether a case is a danger to life that no department has answered. */
export const isLiveDanger = ({ danger, step }: Pick<CaseSummary, 'danger' | 'step'>): boolean =>
  !!danger && step > 0 && step <= HANDLING_STEP

/** Return a case's certainty if it is a live danger. */
export const liveCertainty = (summary: Pick<CaseSummary, 'danger' | 'step' | 'certain'>): Certainty | undefined =>
  isLiveDanger(summary) ? certaintyOf(summary) : undefined

/** Return whether a live danger is merely possible. */
export const isPossibleDanger = (summary: Pick<CaseSummary, 'danger' | 'step' | 'certain'>): boolean =>
  liveCertainty(summary) === 'possible'

/** Return whether to show safety advice: on the user's own danger until it is closed, even after a result. */
export const needsAdvice = ({
  danger,
  danger_denied: isDenied,
  step,
  mine,
}: Pick<CaseSummary, 'danger' | 'danger_denied' | 'step' | 'mine'>): boolean =>
  !!mine && !!danger && !isDenied && step > 0 && step < CLOSED_STEP

/** Return whether the user's own live danger has no address. A selected building counts as one. */
export const lacksPlace = (summary: Pick<CaseSummary, 'danger' | 'step' | 'mine' | 'address'>): boolean =>
  !!summary.mine && isLiveDanger(summary) && !summary.address
