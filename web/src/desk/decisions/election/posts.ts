import { api } from '../../../api/client'
import { useCustomQuery, type Query } from '../../../api/query'
import { url } from '../../../api/routes'
import type { CandidateView, VoteSummary, VoteView } from '../../../api/types'
import { now, DAY_MS } from '../../../time/clock'
import { withSuffix } from '../vote/titles'
import { POST_ENDINGS, t } from './words'

/** The positions on a committee. Each has an election of its own, and only that election's title names the post. */
export const POSTS = ['director', 'deputies', 'members'] as const
/** `all` is an election whose title names no post: it fills all seats together. */
export type Post = (typeof POSTS)[number] | 'all'
export const REPRESENTATIVES_TITLE = /代表|representative/i

/** A term lasts five years, so elections within a year of each other are taken to fill the same committee. */
const SAME_COMMITTEE_MS = 365 * DAY_MS
/** The note in brackets that tells candidates of the same name apart. */
const NAMESAKE_MARK = /\s*[（(].*[）)]$/

const findPostSuffix = (title: string) => POST_ENDINGS.find(({ ending }) => title.includes(ending))

export const parsePost = ({ title }: { title: string }): Post => (findPostSuffix(title)?.post ?? 'all') as Post

/** Return a title without its post and its round. */
export function withoutPost(title: string): string {
  const suffix = findPostSuffix(title)
  return suffix ? title.slice(0, title.indexOf(suffix.ending)) : title
}

export const withPost = (title: string, post: Post, round = ''): string =>
  post === 'all' ? withoutPost(title) : withSuffix(withoutPost(title), t.postEnding(t.posts[post]) + round)

/** A first filter on summaries. The `office` of the full vote decides. */
const mayBeCommitteeElection = (vote: VoteSummary): boolean =>
  ['election', 'run_off'].includes(vote.subject) &&
  vote.state !== 'voided' &&
  vote.place === vote.community &&
  (parsePost(vote) !== 'all' || !REPRESENTATIVES_TITLE.test(vote.title))

async function fetchElections(community: string, aroundMs: number): Promise<VoteView[]> {
  const msBefore = ({ drafted_at }: VoteSummary): number => aroundMs - Date.parse(drafted_at)
  let page = await api.get(url('/votes', { community, limit: 100 }))
  const votes = [...page.items]
  while (page.next_cursor && page.items.every(each => msBefore(each) < SAME_COMMITTEE_MS)) {
    page = await api.get(url('/votes', { community, limit: 100, cursor: page.next_cursor }))
    votes.push(...page.items)
  }
  const related = votes.filter(each => mayBeCommitteeElection(each) && Math.abs(msBefore(each)) < SAME_COMMITTEE_MS)
  const elections = await Promise.all(related.map(each => api.get(url('/votes/{vote_id}', each))))
  return elections.filter(({ office }) => office === 'committee').reverse()
}

/** Read all rounds that elect a community's committee around a time, oldest first. Voided ones are left out. */
export const readElections = (community: string, aroundMs = now()): Query<VoteView[]> =>
  useCustomQuery(() => 'committee elections', { ask: () => fetchElections(community, aroundMs), isPrivate: true })

/** Return the rounds that fill seats of a post, including those for all members together. */
export const roundsForPost = (post: Post, elections: VoteView[]): VoteView[] =>
  elections.filter(each => post === 'all' || [post, 'all'].includes(parsePost(each)))

export const seatedWinners = ({ candidates, elected }: VoteView): CandidateView[] =>
  candidates.filter(({ code, withdrawn }) => !withdrawn && elected?.elected.includes(code))

/** Count the seats that winners gave up and no later election fills. `rounds` is ordered oldest first. */
export function countVacatedSeats(rounds: VoteView[]): number {
  let seats = 0
  for (const round of rounds) {
    const isFirstRound = round.subject === 'election' && !round.repeats
    if (isFirstRound) seats = Math.max(0, seats - round.seats)
    if (round.state === 'certified' && round.elected)
      seats += round.elected.elected.length - seatedWinners(round).length
  }
  return seats
}

/** Return a name without its namesake note. Published candidates have no id, so they are compared by this. */
const bareName = ({ name }: { name: string }): string => name.replace(NAMESAKE_MARK, '')

/** Return a warning if someone of this name has won, or is running in, one of the other elections. */
export function otherPostWarning(person: { name: string }, others: VoteView[]): string {
  const name = bareName(person)
  const isAmong = (all: readonly CandidateView[]) => all.some(each => !each.withdrawn && bareName(each) === name)
  const won = others.find(each => isAmong(seatedWinners(each)))
  if (won) return t.electedElsewhere(name, t.holders[parsePost(won)])
  const running = others.find(each => !each.elected && each.state !== 'failed_quorum' && isAmong(each.candidates))
  return running ? t.standsElsewhere(name, t.holders[parsePost(running)]) : ''
}

/** Return the names that were elected to more than one post. */
export function electedTwice(elections: VoteView[]): string[] {
  const seats = elections.flatMap(vote =>
    seatedWinners(vote).map(each => ({ name: bareName(each), post: parsePost(vote) })),
  )
  const duplicates = seats.filter(seat => seats.some(({ name, post }) => name === seat.name && post !== seat.post))
  return [...new Set(duplicates.map(({ name }) => name))]
}

/** Return another election in which an objection to the roll was upheld after this one's roll was made. */
export function findElectionWithLaterObjection({ roll }: VoteView, others: VoteView[]): VoteView | undefined {
  const compiledAtMs = Date.parse(roll?.answered_at ?? '')
  return others.find(({ objections }) =>
    objections.some(each => each.about === 'roll' && each.upheld && Date.parse(each.answered_at ?? '') > compiledAtMs),
  )
}
