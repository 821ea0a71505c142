import type { DecisionAction, VoteView } from '../../api/types'
import { type Answers } from '../../steps/form'
import { toLocalMinute } from '../../time/calendar'
import { now } from '../../time/clock'
import { dayIn, USUAL_DAYS } from './election/begin'
import { isElection } from './words'

const DAY_MS = 86_400_000
const DAYS_OPEN = 2
const DATE = 10

/** Return what the form of a step begins with: today, the only rule that fits, the first days that the law allows. */
export function givenFor({ step, not_before, rules = [] }: DecisionAction, vote?: VoteView | null): Answers {
  const today = toLocalMinute().slice(0, DATE)
  if (step === 'record_study') return { studied_on: today }
  if (step === 'request_roll' && vote && isElection(vote)) return { as_of: vote.roll?.as_of ?? dayIn(USUAL_DAYS) }
  if (step === 'request_roll') return { as_of: (vote?.subject === 'recall' && vote.roll?.as_of) || today }
  if (step === 'bind_rule' && rules.length === 1) return { rule: rules[0]! }
  if (step !== 'give_notice') return {}
  const earliest = Math.max(not_before ? Date.parse(not_before) : 0, now())
  // The roll of an election is made for the day that was chosen for it.
  const day = vote?.subject !== 'question' && vote?.roll?.as_of
  if (day && `${day}T08:00` > toLocalMinute(earliest)) return { opens_at: `${day}T08:00`, closes_at: `${day}T18:00` }
  const first = earliest + DAY_MS
  return {
    opens_at: `${toLocalMinute(first).slice(0, DATE)}T08:00`,
    closes_at: `${toLocalMinute(first + DAYS_OPEN * DAY_MS).slice(0, DATE)}T18:00`,
  }
}

/** Return what a form begins with that changes what was written. */
export function givenToCorrect(step: string, vote: VoteView): Answers {
  if (step === 'edit') {
    const { place, title, text, important, mode, roll_kind, topic_id, topic_subject } = vote
    return {
      place,
      title,
      text,
      important,
      mode,
      roll_kind,
      topic_id: topic_id ?? '',
      topic_subject: topic_subject ?? '',
    }
  }
  if (step === 'request_roll' && vote.roll && isElection(vote)) return { as_of: vote.roll.as_of }
  if (step !== 'correct_notice') return {}
  const { opens_at, closes_at, extended_until } = vote
  return Object.fromEntries(
    Object.entries({ opens_at, closes_at, extended_until }).map(([name, at]) => [
      name,
      at ? toLocalMinute(Date.parse(at)) : '',
    ]),
  )
}

const SEATED_DAYS = 3

/** Return what a hearing's form begins with: the first day that the law allows, with registration until three days before. */
export function givenForHearing({ step, not_before }: DecisionAction): Answers {
  if (step !== 'notice' || !not_before) return {}
  const held = Date.parse(not_before) + DAY_MS
  return {
    held_at: `${toLocalMinute(held).slice(0, DATE)}T14:00`,
    registration_until: `${toLocalMinute(held - SEATED_DAYS * DAY_MS).slice(0, DATE)}T18:00`,
  }
}
