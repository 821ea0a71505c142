import type { OrderView } from '../../api/types'
import { account, hasRole } from '../../session/session'
import { COMMUNITY_DEPARTMENT } from './dutyUnit'
import { t } from './words'

export const isOpen = ({ state }: OrderView): boolean => ['offered', 'signed', 'suspended'].includes(state)

/** Return the code of the user's department. All communities share one code. */
export const ownDepartment = (): string =>
  hasRole('department') ? (account.value?.department ?? '') : COMMUNITY_DEPARTMENT

/** Return whether a street office has passed this order down to the user's community. */
export const isPassedToUser = ({ passing }: OrderView): boolean => !!passing && !hasRole('department')

/** Return an order's "supervised" and "urged" badges. */
export function orderBadges({ parts = [], supervision }: OrderView): string[] {
  const isUrged = parts.some(part => part.urged_at && part.department === ownDepartment())
  return [...(supervision ? [t.marks.supervised] : []), ...(isUrged ? [t.marks.urged] : [])]
}
