/** Which purposes and flags fit a procedure. The server checks the same. */
import type { Flag, Procedure, Purpose } from '../../../api/types'

const FLAG_PROCEDURES: Partial<Record<Flag, Procedure>> = {
  publishable: 'repair',
  outage: 'repair',
  written: 'repair',
  personal: 'repair',
  catalogue: 'application',
  enquiry: 'application',
  backlog: 'petition',
}
const PURPOSE_PROCEDURES: Partial<Record<Purpose, Procedure>> = {
  staff_complaint: 'complaint',
  general_enquiry: 'application',
  neighbour_dispute: 'dispute',
}
const COUNTED_AS: Partial<Record<Procedure, Flag>> = {
  dispute: 'counted_as_dispute',
  petition: 'counted_as_petition',
  complaint: 'counted_as_petition',
}

/** Return whether a flag follows from the procedure, so that the form does not ask for it. */
export const isImplied = (flag: Flag): boolean => Object.values(COUNTED_AS).includes(flag)
export const flagFits = (flag: Flag, procedure: Procedure): boolean =>
  (FLAG_PROCEDURES[flag] ?? procedure) === procedure
export const purposeFits = (purpose: Purpose, procedure: Procedure): boolean =>
  (PURPOSE_PROCEDURES[purpose] ?? 'repair') === procedure

/** Return the flags that a category keeps or gets when its procedure changes. */
export function adaptFlags(flags: Flag[], procedure: Procedure): Flag[] {
  const counted = COUNTED_AS[procedure]
  return [...flags.filter(each => flagFits(each, procedure) && !isImplied(each)), ...(counted ? [counted] : [])]
}

export function impliedProcedure(kind: string, urgency: string): Procedure {
  if (kind === 'D' || urgency === 'M') return 'dispute'
  return urgency === 'P' ? 'petition' : 'repair'
}
