import { formatAs } from '../../time/format'
import { computed, onUnmounted } from 'vue'
import { read } from '../../api/answers'
import { watchOverview } from '../../api/live'
import type { GroupCount, RankedGroup } from '../../api/types'
import { nameOfCode } from '../../district/names'

/** Without live changes, look by oneself. */
const LOOK_AGAIN_MS = 90_000

/** How the district stands, kept up to date while the page is open. */
export function readOverview() {
  const reading = read(() => '/figures/overview', { isPushed: true })
  const leave = watchOverview(reading.set)
  const timer = setInterval(
    () => Date.now() - reading.at.value > LOOK_AGAIN_MS && void reading.refresh(),
    LOOK_AGAIN_MS / 3,
  )
  onUnmounted(() => {
    leave()
    clearInterval(timer)
  })

  const overview = reading.answer
  /** Each step with how many have come as far: what stands there and at all later steps. */
  const steps = computed(() => {
    let reached = 0
    return [...(overview.value?.steps ?? [])]
      .reverse()
      .map(each => ({ ...each, reached: (reached += each.cases) }))
      .reverse()
  })
  const sum = (name: 'late' | 'today' | 'open') =>
    computed(() => (overview.value?.communities ?? []).reduce((all, each) => all + each[name], 0))
  return { reading, overview, steps, late: sum('late'), today: sum('today'), open: sum('open') }
}

/** What the map is drawn from. It changes so rarely that a page reads it once. */
export function readMap() {
  const { answer, problem } = read(() => '/reference/outlines', { isPushed: true })
  const outlines = computed(() => (answer.value?.features.length ? answer.value : null))
  return {
    outlines,
    isInvented: computed(() => !!outlines.value?.features.some(({ properties }) => properties.fictional)),
    hasNone: computed(() => !outlines.value && !!(answer.value || problem.value)),
  }
}

export const number = (value: number): string => value.toLocaleString('en')

/** A name without what all of its kind have in common. */
export const shortName = (code: string): string =>
  nameOfCode(code)
    .replace(/\s?\(.*\)/, '')
    .replace(/社区$| community$/, '')

/** The groups with most of something, the first of equals by code. */
export const most = (groups: GroupCount[], name: 'open' | 'late' | 'today', limit: number): GroupCount[] =>
  groups
    .filter(each => each[name])
    .sort((one, other) => other[name] - one[name] || one.group.localeCompare(other.group))
    .slice(0, limit)

/** A community or a department: what waits there now, and its rate. */
export interface Line extends GroupCount {
  rate?: RankedGroup
}

/** Those with a rank first, by rank; then those with too few cases for one. */
export function linesOf(groups: GroupCount[], rates: RankedGroup[]): Line[] {
  const counts = new Map(groups.map(each => [each.group, each]))
  const ranked = rates.filter(({ group, denominator }) => denominator || counts.has(group))
  const unranked = groups.filter(({ group }) => !rates.some(rate => rate.group === group))
  return [
    ...ranked.map(rate => ({ ...(counts.get(rate.group) ?? { group: rate.group, open: 0, late: 0, today: 0 }), rate })),
    ...unranked,
  ]
}

export const formatShortDate = (day: string): string => formatAs(day, { month: 'numeric', day: 'numeric' })
