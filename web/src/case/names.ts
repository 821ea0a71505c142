import { watch } from 'vue'
import { useQuery } from '../api/query'
import type { DepartmentView } from '../api/types'
import { nameOfCategory, type Classified } from '../district/categoryName'
import { nameAt } from '../district/history'
import { placeLabel } from '../district/placeLabel'
import { retryLater } from '../session/session'

/** Returns the name that a code had at a given time, or an ellipsis while it is unknown. */
type NameAt = (code: string, at: string) => string

/** The case that the names are for. Without it, a reused category code is resolved by the date alone. */
type Subject = () => Classified | null | undefined

export interface Names {
  department: NameAt
  place: NameAt
  category: NameAt
  /** Overrides the default date and time format. */
  moment?: (at: string) => string
}

const findByCode = <Item extends { code: string }>(items: Item[] | undefined, code: string): Item | undefined =>
  items?.find(item => item.code === code)

/** Load the departments, and return name lookups for departments, places and categories. */
export function useNames(subject?: Subject): Names {
  const { data: departments, error, refresh } = useQuery(() => '/reference/departments')
  watch(error, cause => departments.value || retryLater(cause, refresh))
  return createNames(() => departments.value?.items, subject)
}

export function createNames(departments: () => DepartmentView[] | undefined, subject?: Subject): Names {
  return {
    department: (code, at) => nameAt(findByCode(departments(), code), at) || '…',
    place: (code, at) => placeLabel(code, at),
    category: (category, at) =>
      nameOfCategory(subject?.()?.category === category ? subject() : { category }, at) || '…',
  }
}
