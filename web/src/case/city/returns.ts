import type { CaseView } from '../../api/types'

export const CLOSED_STEP = 5

/** Return the city's returns that the case has not dealt with yet. */
export const listOpenReturns = (view: CaseView) => (view.step < CLOSED_STEP ? (view.city_returns ?? []) : [])
