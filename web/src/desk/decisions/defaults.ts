import type { DecisionAction, VoteView } from '../../api/types'
import { type Answers } from '../../steps/form'
import { toLocalMinute, localDay, addDays } from '../../time/calendar'
import { now } from '../../time/clock'
import { USUAL_DAYS } from './election/begin'
import { isElection } from './words'

const DAYS_OPEN = 2

/** Return what the form of a step begins with: today, the only rule that fits, the first days that the law allows. */
export function givenFor({ step, not_before, rules = [] }: DecisionAction, vote?: VoteView | null): Answers {
  const today = localDay()
  if (step === 'record_study') return { studied_on: today }
  if (step === 'request_roll' && vote && isElection(vote)) return { as_of: vote.roll?.as_of ?? localDay(USUAL_DAYS) }
  if (step === 'request_roll') return { as_of: (vote?.subject === 'recall' && vote.roll?.as_of) || today }
  if (step === 'bind_rule' && rules.length === 1) return { rule: rules[0]! }
  if (step !== 'give_notice') return {}
  const earliest = Math.max(not_before ? Date.parse(not_before) : 0, now())
  // The roll of an election is made for the day that was chosen for it.
  const day = vote?.subject !== 'question' && vote?.roll?.as_of
  if (day && `${day}T08:00` > toLocalMinute(earliest)) return { opens_at: `${day}T08:00`, closes_at: `${day}T18:00` }
  return { opens_at: `${addDays(earliest, 1)}T08:00`, closes_at: `${addDays(earliest, 1 + DAYS_OPEN)}T18:00` }
}

/** Return what a form begins with that changes what was written. */
export function givenToCorrect(step: string, vote: VoteView): Answers {
  if (step === 'edit') {
    const { place, title, text, important, mode, roll_kind } = vote
    const topic = { topic_id: vote.topic_id ?? '', topic_subject: vote.topic_subject ?? '' }
    return { place, title, text, important, mode, roll_kind, ...topic }
  }
  if (step === 'request_roll' && vote.roll && isElection(vote)) return { as_of: vote.roll.as_of }
  if (step !== 'correct_notice') return {}
  const { opens_at, closes_at, extended_until } = vote
  const toInput = (at?: string | null): string => (at ? toLocalMinute(at) : '')
  return { opens_at: toInput(opens_at), closes_at: toInput(closes_at), extended_until: toInput(extended_until) }
}

const SEATED_DAYS = 3

/** Return what a hearing's form begins with: the first day that the law allows, with registration until three days before. */
export function givenForHearing({ step, not_before }: DecisionAction): Answers {
  if (step !== 'notice' || !not_before) return {}
  const day = addDays(not_before, 1)
  return { held_at: `${day}T14:00`, registration_until: `${addDays(day, -SEATED_DAYS)}T18:00` }
}
