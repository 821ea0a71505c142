import type { GroupVolume } from '../../api/types'

export const DISTRICT = { scope: 'district', group: '*' }
/** A rate of fewer cases is unreliable. The table of units uses the same minimum. */
export const MIN_CASES = 10
const MIN_COUNT_DIFFERENCE = 3
/** Smaller changes often happen by chance. */
const MIN_Z_SCORE = 2

/** Return whether a group's number of cases hides how many homes were affected, now or in the period before. */
export const isWidespread = (row: GroupVolume): boolean =>
  Math.max(row.households - row.reported, row.households_before - row.reported_before) >= MIN_COUNT_DIFFERENCE

const countZScore = (now: number, before: number): number =>
  Math.abs(now - before) < MIN_COUNT_DIFFERENCE ? 0 : (now - before) / Math.sqrt(now + before)

function zScore(row: GroupVolume): number {
  const ofCases = countZScore(row.reported, row.reported_before)
  const ofHouseholds = isWidespread(row) ? countZScore(row.households, row.households_before) : 0
  return Math.abs(ofHouseholds) > Math.abs(ofCases) ? ofHouseholds : ofCases
}

/** Return the groups that have grown beyond chance, the surest first: from 100 to 150 cases counts, from 1 to 3 not. */
export const listGrown = (rows: GroupVolume[]): GroupVolume[] =>
  rows.filter(row => zScore(row) >= MIN_Z_SCORE).sort((a, b) => zScore(b) - zScore(a))
