import type { VoteView } from '../../../api/types'
import { loadNamedRows, type RollRow } from '../../../decisions/roll/rollSearch'

/** An envelope: its entitlement id, and a label with its flats and voters. */
export interface Envelope {
  id: string
  name: string
}

/** Name an envelope by its flats and its voters, since either can have several ballots. */
export const entryLabel = ({ name, electors }: RollRow): string => `${name} ${electors}`

/** Return the envelopes of these entitlements, in the order of their flats. */
export async function loadEnvelopes(vote: VoteView, ids: readonly string[]): Promise<Envelope[]> {
  return (await loadNamedRows(vote, ids)).map(row => ({ id: row.id, name: entryLabel(row) }))
}
