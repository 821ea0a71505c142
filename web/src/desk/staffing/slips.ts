import type { Appointment, ListedStaff, StaffAccount } from '../../api/types'
import { workplaceName, formatRoles } from '../accounts/staff'

const BATCH_SIZE = 50

export const formatPost = (appointment: Appointment): string =>
  [formatRoles(appointment.roles), workplaceName(appointment)].filter(Boolean).join(' · ')

/** Whether an invited person has never signed in. Slips for password resets come from the account's own page. */
export const needsFirstPassword = ({ state, signed_in }: StaffAccount): boolean => state === 'invited' && !signed_in

export const wasMailed = ({ mail }: StaffAccount): boolean => mail === 'waiting' || mail === 'accepted'

/** Restore the previewed outcomes after a retry, which reports people from the first attempt as `known`. */
export function restoreOutcomes(result: ListedStaff, preview: ListedStaff): ListedStaff {
  const planned = new Map(preview.people.map(person => [person.rows[0], person]))
  const people = result.people.map(person => {
    const plan = planned.get(person.rows[0])
    return plan && person.outcome === 'known' ? { ...person, outcome: plan.outcome, mailed: !!plan.mailed } : person
  })
  return { ...result, people }
}

export const toBatches = (ids: readonly string[]): string[][] =>
  Array.from({ length: Math.ceil(ids.length / BATCH_SIZE) }, (_, n) => ids.slice(n * BATCH_SIZE, (n + 1) * BATCH_SIZE))
