import { read } from '../api/answers'
import type { DepartmentView } from '../api/types'
import { nameAt } from '../district/history'
import { categories, places } from '../session/session'

/** Returns the name that a code had at a moment; a code that nobody knows stays as it is. */
type NameAt = (code: string, at: string) => string

export interface Names {
  department: NameAt
  place: NameAt
  category: NameAt
  /** How a moment is written, if not as on a screen. */
  moment?: (at: string) => string
}

const within = <Item extends { code: string }>(items: Item[] | undefined, code: string): Item | undefined =>
  items?.find(each => each.code === code)

/** Read the names that a case needs. */
export function useNames(): Names {
  const departments = read(() => '/reference/departments').answer
  return namesWith(() => departments.value?.items)
}

/** Return the names that a case needs, given the departments. */
export function namesWith(departments: () => DepartmentView[] | undefined): Names {
  return {
    department: (code, at) => nameAt(within(departments(), code), at) || (departments() ? code : '…'),
    place: (code, at) => nameAt(within(places.value, code), at) || code,
    category: (code, at) => nameAt(within(categories.value, code), at) || code,
  }
}
