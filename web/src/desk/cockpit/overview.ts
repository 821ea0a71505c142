import { computed, onUnmounted } from 'vue'
import { setOverviewListener } from '../../api/live'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { Overview } from '../../api/types'
import { nameOfPlace } from '../../district/figures/rows'
import { nameOfCode } from '../../district/names'
import { formatAs } from '../../time/format'
import { filterByOwnArea, ownArea } from './area'
import { LAST_ACTIVE_STEP } from './piles'

/** Fall back to polling if no update was pushed for this long. */
const STALE_AFTER_MS = 90_000

/** The current subscriber. It is tracked because a new page may subscribe before the old one is unmounted. */
let subscriber: ((overview: Overview) => void) | undefined

/** Subscribe to the district's live figures. Return a function that unsubscribes. */
function watchOverview(listener: (overview: Overview) => void): () => void {
  subscriber = listener
  setOverviewListener(({ data }) => listener(JSON.parse(data)))
  return () => {
    if (subscriber === listener) setOverviewListener(null)
  }
}

/** Load the figures of the reader's area and keep them up to date while the page is open. */
export function readOverview() {
  const area = ownArea()
  // The server pushes only the district's overview. Others are reloaded after a change, like any list.
  const overviewQuery = useQuery(() => url('/figures/overview', filterByOwnArea()), {
    skipRefreshAll: !area,
  })
  const unsubscribe = area ? null : watchOverview(overviewQuery.set)
  const timer = setInterval(() => {
    if (Date.now() - overviewQuery.at.value > STALE_AFTER_MS) void overviewQuery.refresh()
  }, STALE_AFTER_MS / 3)
  onUnmounted(() => {
    unsubscribe?.()
    clearInterval(timer)
  })

  const overview = overviewQuery.data
  /** Changes whenever a case moves or becomes overdue. Other figures watch it to know when to reload. */
  const revision = computed(() => JSON.stringify({ ...overview.value, at: null }))
  return { query: overviewQuery, overview, revision }
}

/** Return the number of open cases, of overdue ones, or of those due today. */
export const countNow = ({ steps }: Pick<Overview, 'steps'>, name: 'cases' | 'late' | 'today'): number =>
  steps.slice(0, LAST_ACTIVE_STEP).reduce((total, step) => total + step[name], 0)

/** Return a place's name without the suffix of a community, any note in brackets, or the reader's own community. */
export function shortName(code: string): string {
  const shorten = (name: string) => name.replace(/\s?\(.*\)/, '').replace(/社区$| community$/, '')
  const name = shorten(nameOfPlace(code))
  return name.replace(shorten(nameOfCode(filterByOwnArea().community)), '').trim() || name
}

export const formatMonth = (day: string): string => formatAs(day, { month: 'short' })

export const formatMonthDay = (day: string): string => formatAs(day, { month: 'short', day: 'numeric' })

export const formatShortDate = (day: string): string => formatAs(day, { month: 'numeric', day: 'numeric' })
