import type { VoteView } from '../../api/types'

/** A stage of a vote or a hearing, named after the state that it leads to. */
export interface Passed {
  stage: string
  /** When it was done; empty before. */
  at: string
}

interface Taken {
  at: string
  state: string
}

const VOTE = [
  'draft',
  'studied',
  'rule_bound',
  'roll_published',
  'roll_frozen',
  'noticed',
  'open',
  'closed',
  'preliminary',
  'published',
  'certified',
]
const HEARING = [
  'draft',
  'noticed',
  'registration',
  'seats_locked',
  'check_in',
  'open',
  'closed',
  'minutes_signed',
  'report_published',
  'dispatched',
  'follow_up',
  'archived',
]

/** States between two stages, by the last one that is done. */
const WITHIN: Record<string, string> = {
  roll_requested: 'rule_bound',
  extended: 'open',
  counting: 'closed',
  failed_quorum: 'preliminary',
  rejected: 'certified',
  adjourned: 'draft',
  to_assembly: 'dispatched',
  no_action: 'dispatched',
}

/** Return the day of each stage that is done. What was taken back is open again. */
function daysOf(stages: string[], steps: Taken[]): Map<string, string> {
  const days = new Map<string, string>()
  for (const { at, state } of steps) {
    const reached = stages.indexOf(WITHIN[state] ?? state)
    if (reached < 0) continue
    for (const later of stages.slice(reached + 1)) days.delete(later)
    if (!days.has(stages[reached]!)) days.set(stages[reached]!, at)
  }
  return days
}

/** Return the path of a vote: what is done, and what is still to come. */
export function pathOf({ steps, important }: Pick<VoteView, 'steps' | 'important'>): Passed[] {
  const days = daysOf(VOTE, steps)
  return VOTE.filter(stage => stage !== 'studied' || important || days.has(stage)).map(stage => ({
    stage,
    at: days.get(stage) ?? '',
  }))
}

export function pathOfHearing(steps: Taken[]): Passed[] {
  const days = daysOf(HEARING, steps)
  return HEARING.map(stage => ({ stage: `hearing.${stage}`, at: days.get(stage) ?? '' }))
}
