/** Checks of what was replaced, and of what the reader brings along. */
import type { Bundle } from '../bundle'
import { hex, leafHash } from '../hashes'
import { isObject, parse, Unreadable, type Json } from '../json'
import type { Fault, Known } from './check'

/** Somebody decided each correction: of a notice before the vote opened, of a count after it had ended. */
export function corrections({ corrections: list = [], vote }: Bundle): Fault {
  let last: Json[] = []
  for (const [at, { decided_at, decided_by, count }] of list.entries()) {
    if (!decided_at || !decided_by) return ['undecided', at + 1]
    const times = isObject(count)
      ? [vote.closed_at, ...last, count.counted_at, decided_at]
      : [...last, decided_at, vote.opened_at]
    if (times.some((time, place) => typeof time !== 'string' || (place && time < times[place - 1]!)))
      return ['decidedTimes', at + 1]
    last = [decided_at]
  }
  return undefined
}

export function earlier(bundle: Bundle, digest: string, known: string[]): Fault {
  const replaced = (bundle.corrections ?? []).map(({ count }) => (isObject(count) ? count.digest : null))
  const unnamed = known.find(each => ![digest, ...replaced].includes(each.toLowerCase()))
  return unnamed === undefined ? undefined : ['unnamed', unnamed]
}

export function board(bundle: Bundle, digest: string, known: Known): Fault {
  const values = [
    ['ballotsRoot', known.root, bundle.ballots_root],
    ['digest', known.digest, digest],
    ['rollRoot', known.rollRoot, bundle.roll.root],
    ['ruleHash', known.ruleHash, bundle.rule_hash],
  ] as const
  const other = values.find(([, printed, found]) => printed && printed.replace(/\s/g, '').toLowerCase() !== found)
  return other && ['board', other[0]]
}

const HASH = /^[0-9a-f]{64}$/

/** A receipt alone, or with the ballot that it was made from: then a swapped one is found too. */
export function receipt(counted: ReadonlyMap<string, Json>, given: string): Fault {
  const { receipt, leaf } = keptIn(given)
  if (!HASH.test(receipt)) return ['receiptForm']
  if (leaf !== undefined && hex(leafHash(leaf)) !== receipt) return ['swapped', receipt]
  return counted.has(receipt) ? undefined : ['notCounted', receipt]
}

/** What the ballot of a receipt chose. */
export function choiceOf(counted: ReadonlyMap<string, Json>, given: string): string[] {
  const leaf = counted.get(keptIn(given).receipt)
  return isObject(leaf) && Array.isArray(leaf.choice) ? leaf.choice.map(String) : []
}

/** Read what the voter has kept. A file that is not whole gives no receipt. */
function keptIn(given: string): { receipt: string; leaf?: Json } {
  const text = given.trim()
  if (!text.startsWith('{')) return { receipt: text.toLowerCase() }
  try {
    const kept = parse(new TextEncoder().encode(text))
    if (isObject(kept) && isObject(kept.leaf)) return { receipt: String(kept.receipt).toLowerCase(), leaf: kept.leaf }
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error
  }
  return { receipt: '' }
}
