import type { OrderView } from '../../api/types'
import { account, hasRole } from '../../session/session'
import { t } from './words'

const COMMUNITY = 'COM'

export const isOpen = ({ state }: OrderView): boolean => ['offered', 'signed', 'suspended'].includes(state)

/** Return the department for which the reader handles orders. */
export const ownDepartment = (): string => (hasRole('department') ? (account.value?.department ?? '') : COMMUNITY)

/** Return the code of those who do a part: the communities share one department. */
export const unitOf = (department: string, community: string | null | undefined): string =>
  department === COMMUNITY ? (community ?? '') : department

/** Return when a supervision becomes overdue: at the end of its day in the district. */
export const endOf = (day: string): string => `${day}T23:59:59+08:00`

/** Return what a department's list says about an order before all else. */
export function marksOf({ parts = [], supervision }: OrderView): string[] {
  const isUrged = parts.some(each => each.urged_at && each.department === ownDepartment())
  return [...(supervision ? [t.marks.supervised] : []), ...(isUrged ? [t.marks.urged] : [])]
}
