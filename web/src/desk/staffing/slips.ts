import type { Appointment, ListedStaff, StaffAccount } from '../../api/types'
import { placeOf, rolesOf } from '../accounts/staff'

const AT_A_TIME = 50

export const postOf = (appointment: Appointment): string =>
  [rolesOf(appointment.roles), placeOf(appointment)].filter(Boolean).join(' · ')

/** Who has never had a password; a slip for somebody who has lost theirs is made on their own page. */
export const waitsForPassword = ({ state, signed_in }: StaffAccount): boolean => state === 'invited' && !signed_in

export const wasMailed = ({ mail }: StaffAccount): boolean => mail === 'waiting' || mail === 'accepted'

/** Return the answer to a repeated import with what the unanswered one did, which the preview of the file tells. */
export function withLostOutcomes(answer: ListedStaff, preview: ListedStaff): ListedStaff {
  const planned = new Map(preview.people.map(each => [each.rows[0], each]))
  const people = answer.people.map(each => {
    const plan = planned.get(each.rows[0])
    return plan && each.outcome === 'known' ? { ...each, outcome: plan.outcome, mailed: !!plan.mailed } : each
  })
  return { ...answer, people }
}

/** Split accounts into as many as one request takes. */
export const inRequests = (ids: readonly string[]): string[][] =>
  Array.from({ length: Math.ceil(ids.length / AT_A_TIME) }, (_, n) => ids.slice(n * AT_A_TIME, (n + 1) * AT_A_TIME))
