/** What the table of cases shows. Days are `2026-01-31`; `until` is the day after the last one. */
export interface TableFilters {
  /** Words of the text, the number or the address. */
  q?: string
  /** Leave out private matters, because the search words may be somebody's name. */
  without_private?: boolean
  state?: string
  /** One of the six steps. */
  step?: number
  /** Neither closed nor set aside. */
  open?: boolean
  due?: 'late' | 'today'
  category?: string
  street?: string
  community?: string
  grid?: string
  /** The lead department, whether or not it has answered. */
  lead?: string
  /** The department that has the case now. */
  department?: string
  since?: string
  until?: string
  /** This filter and the next three apply to the case's ticket from the city's hotline. */
  source?: string
  ticket_kind?: string
  received_since?: string
  received_until?: string
  handed_over?: boolean
  archivable?: boolean
  /** The cases behind a figure, from `since` until `until`. */
  figure?: string
  scope?: string
  group?: string
  /** Of those, only the ones in the figure's numerator, or only the others. */
  counts?: boolean
  /** The cases behind a number of `/figures/workload`, from `since` until `until`; a department is its `lead`. */
  work?: 'reported' | 'closed' | 'open' | 'late'
  sort?: 'reported' | 'due' | 'department' | 'place' | 'category' | 'step'
  descending?: boolean
}

export type PartialFilters = { [Name in keyof TableFilters]?: TableFilters[Name] | undefined }

export const CASE_TABLE_PATH = '/desk/cases'

const TEXT_FILTERS = [
  'q',
  'state',
  'due',
  'category',
  'street',
  'community',
  'grid',
  'lead',
  'department',
  'since',
  'until',
  'source',
  'ticket_kind',
  'received_since',
  'received_until',
]
const DRILL_DOWN_FILTERS = ['figure', 'scope', 'group', 'work', 'sort']
const BOOLEAN_FILTERS = ['open', 'handed_over', 'archivable', 'counts', 'descending', 'without_private']

/** Convert the non-empty filters to strings. */
export const toParameters = (filters: PartialFilters): Record<string, string> =>
  Object.fromEntries(
    Object.entries(filters)
      .filter(([, value]) => value !== undefined && value !== '')
      .map(([name, value]) => [name, String(value)]),
  )

export const WITHOUT_WORDS: PartialFilters = { q: undefined, without_private: undefined }

/** Put filters into a URL's fragment. Search words are left out, since they may be a name. */
export function urlWithFilters(page: string, filters: PartialFilters): string {
  const fragment = String(new URLSearchParams(toParameters({ ...filters, ...WITHOUT_WORDS })))
  return fragment ? `${page}#${fragment}` : page
}

/** Return the address of the table with these filters. */
export const caseTableUrl = (filters: PartialFilters = {}): string => urlWithFilters(CASE_TABLE_PATH, filters)

/** Parse a URL fragment or a saved view, ignoring unknown filters. */
export function parseFilters(given: string | Record<string, string>): TableFilters {
  const parameters = new URLSearchParams(typeof given === 'string' ? given.replace(/^#/, '') : given)
  const filters: Record<string, string | number | boolean> = {}
  parameters.forEach((value, name) => {
    if (!value) return
    if (BOOLEAN_FILTERS.includes(name)) filters[name] = value === 'true'
    else if (name === 'step' && Number(value)) filters[name] = Number(value)
    else if (TEXT_FILTERS.includes(name) || DRILL_DOWN_FILTERS.includes(name)) filters[name] = value
  })
  return filters
}
