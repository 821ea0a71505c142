import type { VoteView } from '../../api/types'
import { hasOwnersProxies } from '../../decisions/vote/proxies'
import { hasSecondChance, type Polls } from '../../decisions/vote/secondChance'

/** Return whether mandates are recorded for a vote now: only an election, a recall and some owners' votes have them. */
export const acceptsMandates = (vote: Pick<VoteView, 'subject' | 'rule' | 'roll_kind'> & Polls): boolean =>
  (vote.subject !== 'question' || hasOwnersProxies(vote)) &&
  (['roll_frozen', 'noticed'].includes(vote.state) || (hasSecondChance(vote) && vote.roll_kind !== 'representatives'))
