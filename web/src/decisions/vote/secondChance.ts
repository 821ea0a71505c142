import type { VoteView } from '../../api/types'
import { isPast } from '../../time/clock'

export type Polls = Pick<VoteView, 'state'> & Partial<Pick<VoteView, 'destroyed_ballots' | 'polls_open_at'>>

/** Return whether those whose online ballots were destroyed can still ask for a proxy or the mobile box. */
export const hasSecondChance = ({ state, destroyed_ballots, polls_open_at }: Polls): boolean =>
  state === 'open' && !!destroyed_ballots && !!polls_open_at && !isPast(polls_open_at)
