import { reactive } from 'vue'
import type { PublicMatter, PublicMatters } from '../../api/types'
import { localized, named } from '../../words/words'

export type Progress = 'waiting' | 'working' | 'overdue' | 'done'

export const NO_FILTERS = { category: '', spot: '', progress: '' }

/** What the reader has chosen; it stays while they look at one matter. `place` is null until there is a choice. */
export const choice = reactive({ place: null as string | null, ...NO_FILTERS, asMap: false })

const DONE = ['checked', 'closed', 'archived']

export function progressOf({ state, overdue }: PublicMatter): Progress {
  if (DONE.includes(state)) return 'done'
  if (overdue) return 'overdue'
  return ['in_progress', 'answered'].includes(state) ? 'working' : 'waiting'
}

/** Return the code of a matter's building, or else of its grid: nothing more exact is public. */
export const spotOf = ({ building, grid }: PublicMatter): string => building?.code ?? grid

/** Return the name of a matter's building, or else of its grid. */
export const spotName = ({ building, grid }: PublicMatter, names: PublicMatters['names']): string =>
  localized(building?.name) || named(names, grid)

export const listAddress = (place: string | null): string =>
  place ? `/nearby?place=${encodeURIComponent(place)}` : '/nearby'
