/** Checks of the subtotals of ballot boxes. A bundle has their sums, and none of their papers. */
import { countDestroyed, postsOf, subtotalsOf, type Bundle, type Subtotal } from '../bundle'
import type { Failure } from './check'

const FEWEST_PAPERS = 10
const HASH = /^[0-9a-f]{64}$/

const sum = (numbers: number[]): number => numbers.reduce((total, each) => total + each, 0)

export const sumOver = (bundle: Bundle, figure: (box: Subtotal) => number): number =>
  sum(subtotalsOf(bundle).map(figure))

/** Check each subtotal's arithmetic, that everybody is on one list, and that no small subtotal gives voters away. */
export function checkBoxes(bundle: Bundle): Failure {
  const { vote, roll, ballots_count } = bundle
  const subtotals = subtotalsOf(bundle)
  if (vote.mode !== 'secret') return ['boxesNotSecret']
  const failure = subtotals.map(box => checkPapers(box) ?? checkVotes(box, bundle)).find(Boolean)
  if (failure) return failure
  const listed = ballots_count + sumOver(bundle, box => box.listed)
  if (listed !== roll.count) return ['boxLists', listed, roll.count]
  if (ballots_count && subtotals.some(box => box.online)) return ['onlineTwice']
  const counted = ballots_count + sumOver(bundle, box => box.online)
  if (!obeysOnlineMinimum(bundle, counted)) return ['onlineMinimum', counted, countDestroyed(bundle)]
  // A part that stands alone is the result itself, and an empty one reveals nobody's choice.
  const parts = [ballots_count, ...subtotals.map(box => box.returned)].filter(Boolean)
  const smallest = Math.min(...parts)
  return parts.length > 1 && smallest < FEWEST_PAPERS ? ['smallSubtotal', smallest] : undefined
}

/** Return whether the online ballots were all counted, or all destroyed for being too few. */
function obeysOnlineMinimum({ online }: Bundle, counted: number): boolean {
  if (online === undefined) return true
  // The spread keeps a malformed bundle with `online: null` from throwing.
  const { minimum, destroyed } = { ...online }
  if (minimum !== FEWEST_PAPERS || typeof destroyed !== 'number') return false
  if (counted) return counted >= minimum && destroyed === 0
  return destroyed >= 0 && destroyed < minimum
}

const nameOf = ({ names }: Subtotal): string => names.join(' + ') || '–'
const validPapers = ({ returned, invalid, blank }: Subtotal): number => returned - invalid - blank

function checkPapers(box: Subtotal): Failure {
  const { online, listed, issued, returned, invalid, blank } = box
  if (Math.min(online, invalid, blank, ...Object.values(box.votes)) < 0 || !box.sheets.every(each => HASH.test(each)))
    return ['boxForm', nameOf(box)]
  if (issued > listed) return ['boxIssued', nameOf(box), issued, listed]
  if (returned > issued) return ['boxReturned', nameOf(box), returned, issued]
  if (online > returned) return ['boxOnline', nameOf(box), online, returned]
  return validPapers(box) < 0 ? ['boxInvalid', nameOf(box), invalid + blank, returned] : undefined
}

function checkVotes(box: Subtotal, bundle: Bundle): Failure {
  const { options, seats } = bundle.vote
  const votes = new Map(Object.entries(box.votes))
  const valid = validPapers(box)
  const votesFor = (codes: string[]): number => sum(codes.map(code => votes.get(code) ?? 0))
  if (votes.size !== new Set(options).size || !options.every(code => votes.has(code))) return ['boxForm', nameOf(box)]
  const most = Math.max(...votes.values())
  if (most > valid) return ['boxOption', nameOf(box), most, valid]
  const posts = postsOf(bundle)
  const overfull = (posts.length ? posts : [{ seats, options }]).find(
    post => votesFor(post.options) > post.seats * valid,
  )
  if (overfull) return ['boxTooMany', nameOf(box), votesFor(overfull.options), overfull.seats * valid]
  return votesFor(options) < valid ? ['boxTooFew', nameOf(box), votesFor(options), valid] : undefined
}

/** Return the totals of the single ballots with every subtotal added. */
export function withSubtotals(bundle: Bundle, { all, options, invalid }: Bundle['totals']): Bundle['totals'] {
  const plus = (votes: typeof all, figure: (box: Subtotal) => number) => ({
    ...votes,
    heads: votes.heads + sumOver(bundle, figure),
  })
  return {
    all: plus(all, box => box.returned),
    options: Object.fromEntries(
      Object.entries(options).map(([code, votes]) => [code, plus(votes, box => box.votes[code] ?? 0)]),
    ),
    invalid: plus(invalid, box => box.invalid + box.blank),
  }
}
