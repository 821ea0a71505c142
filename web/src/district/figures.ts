// How the cockpit, the wall, the reports and the departments name and write a figure.
import { percent } from '../words/rate'
import type { RateName } from './figures/kinds'
import { figureWords } from './figures/words'

export type { CountName, FigureName, RateName } from './figures/kinds'
export { figureWords }

/** The two counts of a rate. */
export interface Counts {
  numerator: number
  denominator: number
}

/** The rates that lead the cockpit and the reports. The completion rate is last: it says little of a short period. */
export const MAIN_RATES = ['on_time', 'overall_satisfaction', 'completion'] as const

/**
 * Return whether a figure can be compared between periods. The completion rate cannot: older cases have had more time.
 */
export const isComparable = (figure: string): boolean => figure !== 'completion'

/** Return what stands in place of a comparison of the completion rate. */
export const describeUnfinished = (counts: Counts | null | undefined): string =>
  counts && counts.numerator < counts.denominator ? figureWords.stillInProgress : ''

export const formatCount = (count: number): string => count.toLocaleString('en')

/** Return a rate as a percentage, or a dash if it has no cases. */
export const formatRate = (counts: Counts | null | undefined): string =>
  percent(counts?.numerator ?? 0, counts?.denominator ?? 0)

/** Return both counts of a rate in words. */
export const describeCounts = (rate: RateName, counts: Counts | null | undefined): string =>
  counts?.denominator
    ? figureWords.counts[rate](formatCount(counts.numerator), formatCount(counts.denominator))
    : figureWords.noCases

/** Return both counts of a rate for a cell of a table, or nothing if it has no cases. */
export const formatFraction = (counts: Counts | null | undefined): string =>
  counts?.denominator ? `${counts.numerator}/${counts.denominator}` : ''
