import type { OrderView } from '../../api/types'
import { account, hasRole } from '../../session/session'
import { t } from './words'

const COMMUNITY_DEPARTMENT = 'COM'

export const isOpen = ({ state }: OrderView): boolean => ['offered', 'signed', 'suspended'].includes(state)

/** Return the code of the user's department. All communities share one code. */
export const ownDepartment = (): string =>
  hasRole('department') ? (account.value?.department ?? '') : COMMUNITY_DEPARTMENT

/** Return the department's code, or the community's own code if a community does the work. */
export const dutyUnitCode = (department: string, community: string | null | undefined): string =>
  department === COMMUNITY_DEPARTMENT ? (community ?? '') : department

/** Return an order's "supervised" and "urged" badges. */
export function orderBadges({ parts = [], supervision }: OrderView): string[] {
  const isUrged = parts.some(part => part.urged_at && part.department === ownDepartment())
  return [...(supervision ? [t.marks.supervised] : []), ...(isUrged ? [t.marks.urged] : [])]
}
