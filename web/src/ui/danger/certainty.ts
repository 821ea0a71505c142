// How dangers to life are sorted and styled. The server's order is in services/danger_order.py.

/** As `data-certainty`, this selects the colours and the line of a danger in base.css. */
export type Certainty = 'certain' | 'possible'

/** What cases, orders and alarms say of a danger. */
export interface DangerFacts {
  danger?: boolean | undefined
  certain?: boolean | undefined
  denied?: boolean
  danger_denied?: boolean
}

/** Return the certainty of something that is known to be a danger. */
export const certaintyOf = ({ certain }: DangerFacts): Certainty => (certain === false ? 'possible' : 'certain')

/** Return the certainty of a case or an order, if it is a danger. */
export const certaintyIfDanger = (facts: DangerFacts): Certainty | undefined =>
  facts.danger ? certaintyOf(facts) : undefined

/** Return `certain` if any of the dangers is certain. */
export const highestCertainty = (dangers: readonly DangerFacts[]): Certainty =>
  dangers.some(each => certaintyOf(each) === 'certain') ? 'certain' : 'possible'

const rank = (facts: DangerFacts): number =>
  certaintyOf(facts) === 'certain' ? 0 : 1 + Number(!!(facts.denied ?? facts.danger_denied))

/** Compare dangers: the certain, then the possible, then those that their reporters deny. */
export const byCertainty = (one: DangerFacts, other: DangerFacts): number => rank(one) - rank(other)

/** Compare cases or orders: dangers by their certainty, then the rest. */
export const dangersFirst = (one: DangerFacts, other: DangerFacts): number =>
  one.danger && other.danger ? byCertainty(one, other) : Number(!!other.danger) - Number(!!one.danger)
