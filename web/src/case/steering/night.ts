import type { NightReach } from '../../api/types'

/** Return whether nobody in a unit would be alerted to a danger at night, unless they have a page open. */
export const isUnreachable = ({ texts, by_staff }: NightReach): boolean => texts !== 'sent' && !by_staff
