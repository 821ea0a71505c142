import type { PeriodReview, ReviewedGroup, Share } from '../../api/types'

export const SCOPES = ['category', 'community', 'department'] as const
export const RATES = ['on_time', 'rework', 'returns', 'satisfaction'] as const
export type Rate = (typeof RATES)[number]

/** As in the ranking of communities. */
export const LEAST_CASES = 10
const LEAST_DIFFERENCE = 3
/** In standard deviations; a smaller change happens by chance in many a week. */
const LEAST_WEIGHT = 2
const MOST = 6
const NONE: Share = { numerator: 0, denominator: 0 }

/** Return a group's numbers, which are all zero if it had no case. */
export const groupOf = (review: PeriodReview, { scope, group }: { scope: string; group: string }): ReviewedGroup =>
  review.groups.find(each => each.scope === scope && each.group === group) ?? {
    scope,
    group,
    reported: 0,
    on_time: NONE,
    rework: NONE,
    satisfaction: NONE,
    returns: scope === 'department' ? NONE : null,
  }

/** Return the groups of a scope that have cases in the period or had some in the one before, those with most first. */
export function groupsOf(scope: string, review: PeriodReview, before: PeriodReview | null): ReviewedGroup[] {
  const codes = [...review.groups, ...(before?.groups ?? [])].filter(each => each.scope === scope)
  return [...new Set(codes.map(({ group }) => group))]
    .map(group => groupOf(review, { scope, group }))
    .sort((one, other) => other.reported - one.reported || one.group.localeCompare(other.group))
}

/** A number of a group that is not as it was. */
export interface Change {
  measure: 'reported' | Rate
  now: ReviewedGroup
  before: ReviewedGroup
  rose: boolean
  weight: number
}

const ofCounts = (now: number, before: number): number =>
  Math.abs(now - before) < LEAST_DIFFERENCE ? 0 : (now - before) / Math.sqrt(now + before)

function ofRates(now: Share | null | undefined, before: Share | null | undefined): number {
  if (!now || !before || Math.min(now.denominator, before.denominator) < LEAST_CASES) return 0
  const both = (now.numerator + before.numerator) / (now.denominator + before.denominator)
  const spread = Math.sqrt(both * (1 - both) * (1 / now.denominator + 1 / before.denominator))
  return spread && (now.numerator / now.denominator - before.numerator / before.denominator) / spread
}

/** Return what has changed most, measured against chance: 1 case to 3 is no news, 100 to 150 is. */
export function changesOf(review: PeriodReview, earlier: PeriodReview): Change[] {
  return SCOPES.flatMap(scope => groupsOf(scope, review, earlier))
    .flatMap(now => {
      const before = groupOf(earlier, now)
      return (['reported', ...RATES] as const).map(measure => {
        const apart =
          measure === 'reported' ? ofCounts(now.reported, before.reported) : ofRates(now[measure], before[measure])
        return { measure, now, before, rose: apart > 0, weight: Math.abs(apart) }
      })
    })
    .filter(({ weight }) => weight >= LEAST_WEIGHT)
    .sort((one, other) => other.weight - one.weight)
    .slice(0, MOST)
}
