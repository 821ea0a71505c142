import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { VoteView } from '../../../api/types'
import { toLocalMinute } from '../../../time/calendar'
import { now } from '../../../time/clock'
import { backToDraft } from '../vote/announcing'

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
export const MOST_SEATS = { committee: 9, representatives: 40 }
export const [USUAL_DAYS, MOST_DAYS] = [30, 90]
export const DAY_MS = 86_400_000
const DATE = 10

export const dayIn = (days: number): string => toLocalMinute(now() + days * DAY_MS).slice(0, DATE)

/**
 * Draft an election, bind its rule, ask for its roll as of the day of voting, and return its id. Once there is a draft,
 * its page offers whichever of these steps is still missing.
 */
export async function begin(draft: ElectionDraft, rule: string, day: string): Promise<string> {
  const vote = await api.post('/votes', { ...draft, mode: 'secret', automatic: true })
  await askForRoll(vote.vote_id, rule, day).catch(() => undefined)
  return vote.vote_id
}

async function askForRoll(vote_id: string, rule: string, day: string): Promise<void> {
  await api.post(url('/votes/{vote_id}/rule', { vote_id }), { rule })
  await api.post(url('/votes/{vote_id}/roll', { vote_id }), { as_of: day })
}

/** Replace the seats, the day or the words of an election before its notice. Its roll is made and published anew. */
export async function correct(
  vote: VoteView,
  changed: Pick<VoteView, 'title' | 'text' | 'seats'>,
  day: string,
): Promise<void> {
  const { vote_id, place, places = [], roll_kind, mode, important, automatic = false, office, repeats } = vote
  const kept = { place, places, roll_kind, mode, important, automatic, repeats, ...(office && { office }) }
  await backToDraft(vote_id)
  await api.post(url('/votes/{vote_id}/draft', { vote_id }), { ...kept, ...changed, subject: 'election' })
  await askForRoll(vote_id, vote.rule_data?.code ?? ELECTION_RULE, day)
}
