import type { GroupVolume } from '../../api/types'

export const DISTRICT = { scope: 'district', group: '*' }
/** A rate of fewer cases is unreliable. The table of units uses the same minimum. */
export const MIN_CASES = 10
const MIN_COUNT_DIFFERENCE = 3
/** Smaller changes often happen by chance. */
const MIN_Z_SCORE = 2

/** Return whether a group has notably more affected households than cases, in this period or the previous one. */
export const isWidespread = (row: GroupVolume): boolean =>
  Math.max(row.households - row.reported, row.households_before - row.reported_before) >= MIN_COUNT_DIFFERENCE

/** Return a count's change in standard deviations, or 0 if it has changed by too few to matter. */
const countZScore = (now: number, before: number): number =>
  Math.abs(now - before) < MIN_COUNT_DIFFERENCE ? 0 : (now - before) / Math.sqrt(now + before)

/** Return how far a group's change exceeds chance: that of its cases, or of its households if that is clearer. */
function zScore(row: GroupVolume): number {
  const ofCases = countZScore(row.reported, row.reported_before)
  const ofHouseholds = isWidespread(row) ? countZScore(row.households, row.households_before) : 0
  return Math.abs(ofHouseholds) > Math.abs(ofCases) ? ofHouseholds : ofCases
}

/** Return the groups with significant growth, highest z-score first. From 100 to 150 cases counts; 1 to 3 does not. */
export const listGrown = (rows: GroupVolume[]): GroupVolume[] =>
  rows.filter(row => zScore(row) >= MIN_Z_SCORE).sort((a, b) => zScore(b) - zScore(a))
