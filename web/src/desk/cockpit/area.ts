import { account, hasRole } from '../../session/session'

const DISTRICT_ROLES = ['dispatcher', 'inspector', 'archivist', 'operator']

/** A place to which a cockpit is limited. */
export interface Area {
  scope: 'street' | 'community'
  group: string
}

/** Return the street or community that the reader's cockpit is limited to; nothing for those who see the district. */
export function ownArea(): Area | undefined {
  if (DISTRICT_ROLES.some(hasRole)) return undefined
  const { street, community } = account.value ?? {}
  if (street) return { scope: 'street', group: street }
  return community ? { scope: 'community', group: community } : undefined
}

/** Return the reader's area as a filter of the overview or of the case table. */
export function filterByOwnArea(): { street?: string; community?: string } {
  const area = ownArea()
  return area ? { [area.scope]: area.group } : {}
}
