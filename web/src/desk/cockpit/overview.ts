import { computed, onUnmounted } from 'vue'
import { watchOverview } from '../../api/live'
import { useQuery } from '../../api/query'
import type { GroupCount, RankedGroup } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { formatAs } from '../../time/format'

/** Fall back to polling if no update was pushed for this long. */
const STALE_AFTER_MS = 90_000

/** Load the district's figures and keep them up to date while the page is open. */
export function readOverview() {
  const overviewQuery = useQuery(() => '/figures/overview', { skipRefreshAll: true })
  const unsubscribe = watchOverview(overviewQuery.set)
  const timer = setInterval(() => {
    if (Date.now() - overviewQuery.at.value > STALE_AFTER_MS) void overviewQuery.refresh()
  }, STALE_AFTER_MS / 3)
  onUnmounted(() => {
    unsubscribe()
    clearInterval(timer)
  })

  const overview = overviewQuery.data
  /** `reached` counts the cases at a step and at all later ones. */
  const steps = computed(() => {
    const counts = overview.value?.steps ?? []
    const casesFrom = (index: number) => counts.slice(index).reduce((total, step) => total + step.cases, 0)
    return counts.map((step, index) => ({ ...step, reached: casesFrom(index) }))
  })
  const sum = (name: 'late' | 'today' | 'open') =>
    computed(() => (overview.value?.communities ?? []).reduce((total, each) => total + each[name], 0))
  return { query: overviewQuery, overview, steps, late: sum('late'), today: sum('today'), open: sum('open') }
}

/** Load the map's outlines once; they rarely change. */
export function readMap() {
  const { data, error } = useQuery(() => '/reference/outlines', { skipRefreshAll: true })
  const outlines = computed(() => (data.value?.features.length ? data.value : null))
  return {
    outlines,
    isFictional: computed(() => !!outlines.value?.features.some(({ properties }) => properties.fictional)),
    hasNoMap: computed(() => !outlines.value && !!(data.value || error.value)),
  }
}

export const formatCount = (value: number): string => value.toLocaleString('en')

/** Return a community's name without its suffix or any note in brackets. */
export const shortName = (code: string): string =>
  nameOfCode(code)
    .replace(/\s?\(.*\)/, '')
    .replace(/社区$| community$/, '')

/** Return the codes of the groups with the most open cases. */
export const busiestCodes = (groups: GroupCount[], limit: number): string[] =>
  groups
    .filter(({ open }) => open)
    .sort((a, b) => b.open - a.open || a.group.localeCompare(b.group))
    .slice(0, limit)
    .map(({ group }) => group)

/** A community's or department's current counts and its rate. */
export interface RankingRow extends GroupCount {
  rate?: RankedGroup
}

/** Join counts with rates. Ranked groups come first, then those with too few cases for a rank. */
export function rankingRows(groups: GroupCount[], rates: RankedGroup[]): RankingRow[] {
  const counts = new Map(groups.map(each => [each.group, each]))
  const ranked = rates.filter(({ group, denominator }) => denominator || counts.has(group))
  const unranked = groups.filter(({ group }) => !rates.some(rate => rate.group === group))
  return [
    ...ranked.map(rate => ({ ...(counts.get(rate.group) ?? { group: rate.group, open: 0, late: 0, today: 0 }), rate })),
    ...unranked,
  ]
}

export const formatShortDate = (day: string): string => formatAs(day, { month: 'numeric', day: 'numeric' })
