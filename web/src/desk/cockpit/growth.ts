import { computed } from 'vue'
import { readBulletin } from '../report/figures'
import { describeGrowth } from './concerns'
import { reloadOnChange } from './following'
import type { Ranges } from './periods'

const MAX_GROWN = 2
/** The shortest time between reloads. Trends change slowly, and a bulletin is expensive to compute. */
export const TREND_PAUSE_MS = 60_000

/** Load what has grown most since the period before. */
export function readGrowth(ranges: () => Ranges, revision: () => unknown) {
  const { data, refresh } = readBulletin(() => ranges().whole)
  reloadOnChange(revision, refresh, TREND_PAUSE_MS)
  return computed(() => (data.value ? describeGrowth(data.value).slice(0, MAX_GROWN) : []))
}
