import type { CaseSummary } from '../api/types'
import { GUESSED } from '../district/title'

/** The last of the six steps in which nobody has dealt with the matter yet: 处置. */
const HANDLING = 3
/** 结案. */
const CLOSED = 5

/** Return whether a case is a danger to life that no department has answered. */
export const isLiveDanger = ({ danger, step }: Pick<CaseSummary, 'danger' | 'step'>): boolean =>
  !!danger && step > 0 && step <= HANDLING

/** Return whether the reporter is asked if a danger is real. A copy from an earlier release has no level. */
export const isPossibleDanger = (each: Pick<CaseSummary, 'danger' | 'step' | 'certain'>): boolean =>
  isLiveDanger(each) && each.certain === false

/** Return whether the reader has reported a danger whose case is open. A department's answer does not prove it is over. */
export const needsAdvice = ({
  danger,
  danger_denied: isDenied,
  step,
  mine,
}: Pick<CaseSummary, 'danger' | 'danger_denied' | 'step' | 'mine'>): boolean =>
  !!mine && !!danger && !isDenied && step > 0 && step < CLOSED

/** Return whether help may not find a danger that the reader has reported. A chosen building is part of the address. */
export const lacksPlace = (each: Pick<CaseSummary, 'danger' | 'step' | 'mine' | 'address'>): boolean =>
  !!each.mine && isLiveDanger(each) && (!each.address || each.address === GUESSED)
