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

/** Load the bulletin of the last frozen month. Null unless units are scored, both today and in that month. */
async function loadScoredMonth(): Promise<Bulletin | null> {
  const { weights, frozen_months: months } = await api.get('/figures/assessment')
  if (!weights || !months[0]) return null
  const month = await api.get(url('/figures/bulletin', daysOf(periodContaining('month', months[0]))))
  return month.weights ? month : null
}

/** Keep the bulletin of a period, and that of the scored month, up to date. */
export function readBulletins(days: () => DateRange) {
  const current = readBulletin(days)
  const scored = useCustomQuery(() => 'scored month', { ask: loadScoredMonth, skipRefreshAll: true })
  const timer = setInterval(() => {
    for (const { at, error, refresh } of [current, scored])
      if (error.value || (at.value && Date.now() - at.value > REFRESH_MS)) void refresh()
  }, RETRY_MS)
  onScopeDispose(() => clearInterval(timer))
  return { bulletin: current.data, scored: scored.data, hasFailed: computed(() => !!current.error.value) }
}
