import type { CaseSummary } from '../api/types'
import { hasRole } from '../session/session'
import type { OfProcedure } from '../words/procedureOf'
import { stateName } from '../words/procedures'
import { words } from '../words/words'

type CaseStatus = Pick<CaseSummary, 'state' | 'waits_for'> & OfProcedure

/** Return whether a case needs a new department after a return or recall. Residents are not shown this. */
export const awaitsRedirect = ({ state, waits_for: role }: CaseStatus): boolean =>
  state === 'classified' && !!role && !hasRole('resident')

/** Return the state label for a case in a list, where its orders are not loaded. */
export const caseStateLabel = (status: CaseStatus): string =>
  awaitsRedirect(status) ? words.awaitsRedirect : stateName(status)
