import { reactive } from 'vue'
import type { PublicMatter, PublicMatters } from '../../api/types'
import { localized, named } from '../../words/words'

export type Progress = 'waiting' | 'working' | 'overdue' | 'done'

/** `spot` is the code of a building or grid within the listed place. */
export const NO_FILTERS = { category: '', spot: '', progress: '' }

/** The list's filters, which survive opening a matter. `place` is null until the list is first shown. */
export const filters = reactive({ place: null as string | null, ...NO_FILTERS, asMap: false })

const DONE_STATES = ['checked', 'closed', 'archived']

export function progressGroup({ state, overdue }: PublicMatter): Progress {
  if (DONE_STATES.includes(state)) return 'done'
  if (overdue) return 'overdue'
  return ['in_progress', 'answered'].includes(state) ? 'working' : 'waiting'
}

/** Return the code of a matter's building, or else of its grid: nothing more exact is public. */
export const locationCode = ({ building, grid }: PublicMatter): string => building?.code ?? grid

/** Return the name of a matter's building, or else of its grid. */
export const locationName = ({ building, grid }: PublicMatter, names: PublicMatters['names']): string =>
  localized(building?.name) || named(names, grid)

export const nearbyPath = (place: string | null): string =>
  place ? `/nearby?place=${encodeURIComponent(place)}` : '/nearby'
