import { url } from '../../api/routes'
import { now } from '../../api/time'
import type { VoteView } from '../../api/types'
import { minuteOf } from '../forms/form'
import { take } from '../queue/step'

export type ElectionDraft = Pick<VoteView, 'place' | 'roll_kind' | 'title' | 'text'> &
  (
    | {
        subject: 'election'
        seats: number
        office: NonNullable<VoteView['office']>
        repeats?: string
        places?: string[]
      }
    | { subject: 'run_off'; run_off_of: string }
  )

export const ELECTION_RULE = 'CN-2026.election'
export const DAY_MS = 86_400_000
const DATE = 10

export const dayIn = (days: number): string => minuteOf(now() + days * DAY_MS).slice(0, DATE)

/**
 * Draft an election, bind its rule, ask for its roll as of the day of voting, and return its id. Once there is a draft,
 * its page offers whichever of these steps is still missing.
 */
export async function begin(draft: ElectionDraft, rule: string, day: string): Promise<string> {
  const vote = await take('/votes', { ...draft, mode: 'secret', automatic: true })
  await take(url('/votes/{vote_id}/rule', vote), { rule })
    .then(() => take(url('/votes/{vote_id}/roll', vote), { as_of: day }))
    .catch(() => undefined)
  return vote.vote_id
}
