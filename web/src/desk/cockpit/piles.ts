import type { StepCount } from '../../api/types'

/** Only the first four steps are work; what is closed waits for its days to pass. */
export const WORKED = 4
const ROWS = 5
const LEAST_COLUMNS = 14
const MOST_COLUMNS = 24

/** One scale for all piles, or they could not be compared: how many cases a dot is, and the width of the largest. */
export function scaleOf(steps: StepCount[]): { dot: number; columns: number } {
  const most = Math.max(0, ...steps.slice(0, WORKED).map(({ cases }) => cases))
  let dot = 1
  while (Math.ceil(most / dot) > ROWS * MOST_COLUMNS) dot *= dot.toString().startsWith('1') ? 5 : 2
  return { dot, columns: Math.max(LEAST_COLUMNS, Math.ceil(most / dot / ROWS)) }
}
