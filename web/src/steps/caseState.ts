import type { CaseSummary } from '../api/types'
import type { OfProcedure } from '../district/procedures/procedureOf'
import { stateName } from '../district/procedures/words'
import { hasRole } from '../session/session'
import { words } from '../words/words'

type CaseStatus = Pick<CaseSummary, 'state' | 'waits_for'> & OfProcedure

/** Return whether a case needs a new department after a return or recall. Residents are not shown this. */
export const awaitsRedirect = ({ state, waits_for: role }: CaseStatus): boolean =>
  state === 'classified' && !!role && !hasRole('resident')

/** Return the state label for a case in a list, where its orders are not loaded. */
export const caseStateLabel = (status: CaseStatus): string =>
  awaitsRedirect(status) ? words.awaitsRedirect : stateName(status)
