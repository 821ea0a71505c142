import type { CaseSummary } from '../api/types'
import { hasRole } from '../session/session'
import { words } from '../words/words'

type Standing = Pick<CaseSummary, 'state' | 'waits_for'>

/** Return whether no department has a case, because its order was returned or recalled. Residents are spared this. */
export const awaitsRedirect = ({ state, waits_for: role }: Standing): boolean =>
  state === 'classified' && !!role && !hasRole('resident')

/** Return where a case stands, for a list, which knows nothing of its orders. */
export const stateInList = (each: Standing): string =>
  awaitsRedirect(each) ? words.awaitsRedirect : (words.states[each.state] ?? each.state)
