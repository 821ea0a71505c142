/** Where an election stands. It follows from published data alone, so every reader sees the same. */
import type { About, VoteView } from '../api/types'
import { awaitingAnswer } from '../decisions/objections/targets'
import { objectionPeriodEnd } from '../decisions/result/publication'
import type { Stage } from '../decisions/stages'
import { addDays, type Time } from '../time/calendar'
import { isPast } from '../time/clock'
import { hasEnded, isFirstRound, type ElectionRecord, type Round } from './election'

export type Step =
  | 'call'
  | 'await_roll'
  | 'request_roll'
  | 'freeze_roll'
  | 'nominate'
  | 'plan_boxes'
  | 'give_notice'
  | 'await_voting'
  | 'voting'
  | 'count'
  | 'recount'
  | 'run_off'
  | 'repetition'
  | 'certify'
  | 'take_office'

/** The next step, the round that it belongs to, and the time before which it cannot be taken. */
export interface Progress {
  step: Step
  round?: Round
  from?: Time
  /** Whether the district's answer to an objection or a complaint could still undo the round that is due. */
  isContested?: boolean
  /** Whether the round that is due allows proxies, which have to be given again for it. */
  needsNewMandates?: boolean
}

const STEP_BY_STATE: Record<string, Step> = {
  rule_bound: 'request_roll',
  noticed: 'await_voting',
  open: 'voting',
  extended: 'voting',
  closed: 'count',
  counting: 'count',
  preliminary: 'count',
}

const wasUpheldAfter = ({ objections }: VoteView, target: About, time: string): boolean =>
  objections.some(
    ({ about, upheld, answered_at }) => about === target && upheld && Date.parse(answered_at!) > Date.parse(time),
  )

const isRollOutdated = (vote: VoteView): boolean => wasUpheldAfter(vote, 'roll', vote.roll!.answered_at!)

const needsRecount = (vote: VoteView): boolean =>
  vote.state === 'published' && wasUpheldAfter(vote, 'result', vote.published_at!)

/** Return the next step of a round that has no published result yet. */
function stepBeforeResult({ vote, boxes }: Round): Step | undefined {
  if (vote.state === 'roll_requested') return vote.roll?.fault ? 'request_roll' : 'await_roll'
  if (vote.state === 'roll_published') return isRollOutdated(vote) ? 'request_roll' : 'freeze_roll'
  if (vote.state !== 'roll_frozen') return STEP_BY_STATE[vote.state]
  if (!vote.candidates.length) return 'nominate'
  return boxes.length ? 'give_notice' : 'plan_boxes'
}

/** Return the next step of an election, or nothing once it has ended. */
export function findProgress({ election, rounds }: ElectionRecord): Progress | undefined {
  if (hasEnded(election)) return undefined
  for (const round of rounds) {
    const step = needsRecount(round.vote) ? 'recount' : stepBeforeResult(round)
    const until = round.vote.roll_objections_until
    if (step) return { step, round, ...(step === 'freeze_roll' && until && !isPast(until) && { from: until }) }
  }
  const isContested = rounds.some(({ vote }) => awaitingAnswer(vote, 'district').length)
  const needsNewMandates = rounds[rounds.length - 1]?.vote.roll_kind !== 'representatives'
  if (election.next_round)
    return { step: election.next_round as 'run_off' | 'repetition', isContested, needsNewMandates }
  const round = rounds.find(({ vote }) => vote.state === 'published')
  if (round) return { step: 'certify', round, from: objectionPeriodEnd(round.vote) }
  return { step: election.stage === 'decided' && election.winners.length ? 'take_office' : 'call' }
}

/** Return how a woman can still join the committee: as a candidate, as a write-in, or only after the election. */
export function remedyForNoWoman({ step, round }: Progress): 'nominate' | 'write_in' | 'by_election' {
  if (['count', 'recount', 'certify', 'take_office'].includes(step)) return 'by_election'
  const vote = round?.vote
  return vote?.state === 'roll_frozen' && isFirstRound(vote) ? 'nominate' : 'write_in'
}

const reachedAt = ({ steps }: VoteView, ...states: string[]): string =>
  steps.find(({ state }) => states.includes(state))?.at ?? ''

function preparationStages(vote: VoteView | undefined): Stage[] {
  const day = vote?.roll?.as_of
  const noticeBy = day && vote.rule_data && addDays(day, -vote.rule_data.notice_days - 1)
  return [
    { stage: 'election.roll', at: vote?.roll?.answered_at ?? '' },
    { stage: 'election.freeze', at: vote?.roll?.frozen_at ?? '', from: vote?.roll_objections_until },
    { stage: 'election.notice', at: vote ? reachedAt(vote, 'noticed') : '', by: noticeBy },
  ]
}

function pollingStage(vote: VoteView | undefined, index: number): Stage {
  const isFirst = index === 0
  const name = vote?.subject === 'run_off' ? 'run_off' : isFirst ? 'polls' : 'repetition'
  const day = vote?.closes_at ?? (isFirst ? vote?.roll?.as_of : undefined)
  return { stage: `election.${name}`, at: vote && reachedAt(vote, 'closed') && day ? day : '', on: day }
}

/** Return the timetable: when each stage was completed, and the days that are known for the others. */
export function electionStages({ election, rounds }: ElectionRecord): Stage[] {
  const votes = rounds.map(({ vote }) => vote).filter(({ state }) => state !== 'voided')
  const last = election.next_round ? undefined : votes[votes.length - 1]
  return [
    { stage: 'election.committee', at: election.formed_at },
    ...preparationStages(votes[0]),
    ...(votes.length ? votes : [undefined]).map(pollingStage),
    ...(election.next_round && !hasEnded(election) ? [{ stage: `election.${election.next_round}`, at: '' }] : []),
    { stage: 'election.result', at: last?.published_at ?? election.took_office_on ?? '' },
    {
      stage: 'election.certified',
      at: (last && reachedAt(last, 'certified', 'rejected')) || (election.took_office_on ?? ''),
      from: last?.published_at ? objectionPeriodEnd(last) : undefined,
    },
    { stage: 'election.office', at: election.took_office_on ?? '' },
  ]
}
