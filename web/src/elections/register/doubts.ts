/** Finds reasons in the register why somebody may not serve (居委会组织法, articles 8 and 15). */
import type { Contender, ElectionDesk, Housemates } from '../../api/types'

/** Keep one of the two directions in which a pair of contenders is listed. */
const uniquePairs = (pairs: Housemates[]): Housemates[] =>
  pairs.filter(
    (pair, index) =>
      !pairs.slice(0, index).some(each => each.person_id === pair.housemate_id && each.housemate_id === pair.person_id),
  )

/** Return the pairs of these persons who could sit on the residents' committee together. */
function pairsAmong({ housemates = [] }: ElectionDesk, persons: Contender[]): Housemates[] {
  const ids = persons.map(each => each.person_id)
  return housemates.filter(
    each => ids.includes(each.person_id) && (each.is_on_committee || ids.includes(each.housemate_id)),
  )
}

const winnersOf = ({ contenders = [] }: ElectionDesk): Contender[] => contenders.filter(each => each.is_winner)

/** Return the candidates who share a household with a member of the election committee. */
export const pairsWithPresiding = ({ housemates = [], seats }: ElectionDesk): Housemates[] =>
  housemates.filter(each => seats.some(seat => seat.person_id === each.housemate_id))

/** Return the housemates among the candidates or, once every round is final, among the winners. */
export const pairsOnCommittee = (election: ElectionDesk): Housemates[] =>
  uniquePairs(pairsAmong(election, election.stage === 'decided' ? winnersOf(election) : (election.contenders ?? [])))

/** Return the winners about whom the district decides before anybody takes office. */
export function listDoubtful(election: ElectionDesk): Contender[] {
  const winners = election.follows_register ? winnersOf(election) : []
  const pairs = pairsAmong(election, winners)
  return winners.filter(each => each.departure ?? pairs.some(pair => pair.person_id === each.person_id))
}

export const cannotServe = ({ departure }: Contender): boolean => departure === 'died' || departure === 'deleted'
