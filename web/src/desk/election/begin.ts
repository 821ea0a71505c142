import { url } from '../../api/routes'
import { now } from '../../api/time'
import type { VoteReceipt, VoteView } from '../../api/types'
import { minuteOf } from '../forms/form'
import { sender } from './steps'

export type ElectionDraft = Pick<VoteView, 'place' | 'roll_kind' | 'title' | 'text'> &
  (
    | { subject: 'election'; seats: number; office: NonNullable<VoteView['office']>; repeats?: string }
    | { subject: 'run_off'; run_off_of: string }
  )

export const ELECTION_RULE = 'CN-2026.election'
export const DAY_MS = 86_400_000
const DATE = 10

export const dayIn = (days: number): string => minuteOf(now() + days * DAY_MS).slice(0, DATE)

/**
 * Return a function that drafts an election, binds its rule and asks for its roll as of the day of voting, and returns
 * its id. Once there is a draft, its page offers whichever of these steps is still missing.
 */
export function beginner(): (draft: ElectionDraft, rule: string, day: string) => Promise<string> {
  const send = sender()
  return async (draft, rule, day) => {
    const vote = (await send('/votes', { ...draft, mode: 'secret', automatic: true })) as VoteReceipt
    await send(url('/votes/{vote_id}/rule', vote), { rule })
      .then(() => send(url('/votes/{vote_id}/roll', vote), { as_of: day }))
      .catch(() => undefined)
    return vote.vote_id
  }
}
