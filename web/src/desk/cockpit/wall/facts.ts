import { computed, onScopeDispose } from 'vue'
import { api } from '../../../api/client'
import { useCustomQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import type { Bulletin } from '../../../api/types'
import { daysOf, readBulletin } from '../../report/figures'
import { periodContaining, type DateRange } from '../../report/period'

/** A bulletin is expensive to compute, so it is reloaded on a timer and not after each change. */
const REFRESH_MS = 5 * 60_000
const RETRY_MS = 30_000

/**
 * Load the bulletin of the latest month whose figures are final (frozen), for its scores. Return null if there is none,
 * or if the district has set no `weights` to score its units by, either today or in that month.
 */
async function loadScoredMonth(): Promise<Bulletin | null> {
  const { weights, frozen_months: latestFirst } = await api.get('/figures/assessment')
  if (!weights || !latestFirst[0]) return null
  const bulletin = await api.get(url('/figures/bulletin', daysOf(periodContaining('month', latestFirst[0]))))
  return bulletin.weights ? bulletin : null
}

/** Load a period's bulletin and the latest one with scores. Reload each when it is old, or soon after it has failed. */
export function readBulletins(days: () => DateRange) {
  const current = readBulletin(days)
  const scored = useCustomQuery(() => 'scored month', { ask: loadScoredMonth, skipRefreshAll: true })
  const timer = setInterval(() => {
    for (const { at: loadedAt, error, refresh } of [current, scored])
      if (error.value || (loadedAt.value && Date.now() - loadedAt.value > REFRESH_MS)) void refresh()
  }, RETRY_MS)
  onScopeDispose(() => clearInterval(timer))
  return { bulletin: current.data, scored: scored.data, hasFailed: computed(() => !!current.error.value) }
}
