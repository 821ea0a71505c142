import type { About, AnsweredObjection, VoteView } from '../../api/types'
import { isOpenTo } from '../actions'

const ENDED_STATES = ['certified', 'rejected', 'voided']

/** Return what residents can object to now. The conduct of an election is complained of to the district. */
export function openTargets(vote: VoteView): About[] {
  const isOpen = {
    roll: isOpenTo(vote, 'object') && !vote.published_at,
    result: isOpenTo(vote, 'object') && !!vote.published_at,
    conduct: !!vote.election_id && !ENDED_STATES.includes(vote.state),
  }
  return (['roll', 'result', 'conduct'] as const).filter(about => isOpen[about])
}

type Answerer = 'committee' | 'electionCommittee' | 'district'

/** Return who answers an objection (居委会组织法, articles 16 and 22). */
export function answererOf({ election_id, district_leads_since }: VoteView, about: About): Answerer {
  if (district_leads_since) return 'district'
  if (!election_id) return 'committee'
  return about === 'roll' ? 'electionCommittee' : 'district'
}

/** Return the objections that wait for an answer of this body. Those to a void vote need none. */
export const awaitingAnswer = (vote: VoteView, answerer: Answerer): AnsweredObjection[] =>
  vote.state === 'voided'
    ? []
    : vote.objections.filter(({ about, answered_at }) => !answered_at && answererOf(vote, about) === answerer)
