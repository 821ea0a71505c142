import { Problem } from '../api/call'
import { api } from '../api/client'
import { url } from '../api/routes'
import type { BoxView, DecisionAction, ElectionDesk, VoteActions, VoteView } from '../api/types'
import { allows } from '../decisions/actions'
import { hasRole } from '../session/session'

/** A vote of an election, with its ballot boxes and the steps that the reader may take. */
export interface Round {
  vote: VoteView
  boxes: BoxView[]
  workflow: VoteActions | null
}

/** Everything that an election's page shows. `rounds` are oldest first. */
export interface ElectionRecord {
  election: ElectionDesk
  rounds: Round[]
}

/** Load an election for those who run it, or else as it is published. */
async function loadDesk(election_id: string): Promise<ElectionDesk> {
  try {
    return await api.get(url('/elections/{election_id}/desk', { election_id }))
  } catch (error) {
    if (!(error instanceof Problem && error.status === 403)) throw error
    const published = await api.get(url('/elections/{election_id}', { election_id }))
    return { ...published, presides: false, is_chair: false, seats: [], candidates: [] }
  }
}

async function loadRound(vote_id: string, mayAct: boolean): Promise<Round> {
  const [vote, boxes, workflow] = await Promise.all([
    api.get(url('/votes/{vote_id}', { vote_id })),
    api.get(url('/votes/{vote_id}/boxes', { vote_id })),
    mayAct ? api.get(url('/votes/{vote_id}/actions', { vote_id })) : null,
  ])
  return { vote, boxes: boxes.items, workflow }
}

export async function loadElection(electionId: string): Promise<ElectionRecord> {
  const election = await loadDesk(electionId)
  const mayAct = election.presides || hasRole('dispatcher')
  return { election, rounds: await Promise.all(election.rounds.map(({ vote_id }) => loadRound(vote_id, mayAct))) }
}

export const findAction = (round: Round | undefined, step: string): DecisionAction | undefined =>
  round?.workflow?.actions.find(action => action.step === step)

/** Return whether the reader can take a step right now. */
export const canTake = (round: Round | undefined, step: string): boolean => allows(round?.workflow?.actions, step)

export const isFirstRound = ({ subject, repeats }: VoteView): boolean => subject === 'election' && !repeats

export const hasEnded = ({ stage }: Pick<ElectionDesk, 'stage'>): boolean => ['in_office', 'called_off'].includes(stage)
