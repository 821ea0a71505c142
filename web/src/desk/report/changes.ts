import type { PeriodReview, ReviewedGroup, Share } from '../../api/types'
import { isAboveLevel, splitByLevel } from '../../district/figures/rows'

export const SCOPES = ['category', 'community', 'department'] as const
export const RATES = ['completion', 'on_time', 'rework', 'returns', 'overall_satisfaction'] as const
export const DISTRICT = { scope: 'district', group: '*' }
export type Rate = (typeof RATES)[number]

/** A rate of fewer cases is unreliable. The ranking of communities uses the same minimum. */
export const MIN_CASES = 10
const MIN_COUNT_DIFFERENCE = 3
/** Smaller changes often happen by chance. */
const MIN_Z_SCORE = 2
/** The completion rate is left out: it always falls towards the present, because recent cases are still open. */
const COMPARED = ['reported', 'on_time', 'rework', 'returns', 'overall_satisfaction'] as const
const MAX_CHANGES = 6
const EMPTY_SHARE: Share = { numerator: 0, denominator: 0 }

/** Return a group's numbers, which are all zero if it had no case. */
export const groupFigures = (review: PeriodReview, { scope, group }: { scope: string; group: string }): ReviewedGroup =>
  review.groups.find(each => each.scope === scope && each.group === group) ?? {
    scope,
    group,
    reported: 0,
    completion: EMPTY_SHARE,
    on_time: EMPTY_SHARE,
    rework: EMPTY_SHARE,
    satisfaction: EMPTY_SHARE,
    overall_satisfaction: EMPTY_SHARE,
    returns: scope === 'department' ? EMPTY_SHARE : null,
  }

/** Return the groups that have cases in any of the periods, busiest first, and then those above the scope's level. */
export function groupsInScope(
  scope: string,
  review: PeriodReview,
  ...earlier: (PeriodReview | null)[]
): ReviewedGroup[] {
  const groups = [review, ...earlier].flatMap(each => each?.groups ?? []).filter(each => each.scope === scope)
  const sorted = [...new Set(groups.map(({ group }) => group))]
    .map(group => groupFigures(review, { scope, group }))
    .sort((a, b) => b.reported - a.reported || a.group.localeCompare(b.group))
  return splitByLevel(sorted, scope).flat()
}

/** Return whether a group's number of cases hides how many homes were affected. */
export const isWidespread = ({ reported, households = 0 }: ReviewedGroup): boolean =>
  households - reported >= MIN_COUNT_DIFFERENCE

/** The change in one measure of a group. `weight` is its absolute z-score. */
export interface Change {
  measure: 'reported' | Rate
  now: ReviewedGroup
  before: ReviewedGroup
  rose: boolean
  weight: number
}

const countZScore = (now: number, before: number): number =>
  Math.abs(now - before) < MIN_COUNT_DIFFERENCE ? 0 : (now - before) / Math.sqrt(now + before)

function reportedZScore(now: ReviewedGroup, before: ReviewedGroup): number {
  const ofCases = countZScore(now.reported, before.reported)
  const ofHouseholds = [now, before].some(isWidespread) ? countZScore(now.households ?? 0, before.households ?? 0) : 0
  return Math.abs(ofHouseholds) > Math.abs(ofCases) ? ofHouseholds : ofCases
}

function rateZScore(now: Share | null | undefined, before: Share | null | undefined): number {
  if (!now || !before || Math.min(now.denominator, before.denominator) < MIN_CASES) return 0
  const pooledRate = (now.numerator + before.numerator) / (now.denominator + before.denominator)
  const standardError = Math.sqrt(pooledRate * (1 - pooledRate) * (1 / now.denominator + 1 / before.denominator))
  if (!standardError) return 0
  return (now.numerator / now.denominator - before.numerator / before.denominator) / standardError
}

/** Return the statistically most significant changes: from 100 to 150 cases counts, from 1 to 3 does not. */
export function notableChanges(review: PeriodReview, earlier: PeriodReview): Change[] {
  return SCOPES.flatMap(scope => groupsInScope(scope, review, earlier))
    .filter(({ group, scope }) => !isAboveLevel(group, scope))
    .flatMap(now => {
      const before = groupFigures(earlier, now)
      return COMPARED.map(measure => {
        const zScore = measure === 'reported' ? reportedZScore(now, before) : rateZScore(now[measure], before[measure])
        return { measure, now, before, rose: zScore > 0, weight: Math.abs(zScore) }
      })
    })
    .filter(({ weight }) => weight >= MIN_Z_SCORE)
    .sort((a, b) => b.weight - a.weight)
    .slice(0, MAX_CHANGES)
}
