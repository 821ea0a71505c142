/** Checks of corrections, and of the values that the user supplies. */
import type { Bundle } from '../bundle'
import { hex, leafHash } from '../hashes'
import { isObject, parse, UnreadableFile, type Json } from '../json'
import type { Failure, KnownValues } from './check'

/** Check that corrections are attributed and in order: those of a notice before the vote, those of a count after it. */
export function checkCorrections({ corrections = [], vote }: Bundle): Failure {
  let previousDecision: Json[] = []
  for (const [index, { decided_at, decided_by, count }] of corrections.entries()) {
    if (!decided_at || !decided_by) return ['undecided', index + 1]
    const times = isObject(count)
      ? [vote.closed_at, ...previousDecision, count.counted_at, decided_at]
      : [...previousDecision, decided_at, vote.opened_at]
    const isOutOfOrder = times.some(
      (time, position) => typeof time !== 'string' || (position && time < times[position - 1]!),
    )
    if (isOutOfOrder) return ['decidedTimes', index + 1]
    previousDecision = [decided_at]
  }
  return undefined
}

/** Check that each known digest is this bundle's, or that of a count it replaces. */
export function checkEarlierDigests(bundle: Bundle, digest: string, known: string[]): Failure {
  const replaced = (bundle.corrections ?? []).map(({ count }) => (isObject(count) ? count.digest : null))
  const unnamed = known.find(each => ![digest, ...replaced].includes(each.toLowerCase()))
  return unnamed === undefined ? undefined : ['unnamed', unnamed]
}

/** Check that the hashes copied from the notice board match the bundle's. */
export function checkNoticeBoard(bundle: Bundle, digest: string, known: KnownValues): Failure {
  const values = [
    ['ballotsRoot', known.root, bundle.ballots_root],
    ['digest', known.digest, digest],
    ['rollRoot', known.rollRoot, bundle.roll.root],
    ['ruleHash', known.ruleHash, bundle.rule_hash],
  ] as const
  const mismatch = values.find(([, printed, actual]) => printed && printed.replace(/\s/g, '').toLowerCase() !== actual)
  return mismatch && ['board', mismatch[0]]
}

const HASH = /^[0-9a-f]{64}$/

/** Check that a receipt was counted. If the input includes the ballot, also check that the two match. */
export function checkReceipt(ballotsByReceipt: ReadonlyMap<string, Json>, input: string): Failure {
  const { receipt, leaf } = parseReceipt(input)
  if (!HASH.test(receipt)) return ['receiptForm']
  if (leaf !== undefined && hex(leafHash(leaf)) !== receipt) return ['swapped', receipt]
  return ballotsByReceipt.has(receipt) ? undefined : ['notCounted', receipt]
}

export function choiceForReceipt(ballotsByReceipt: ReadonlyMap<string, Json>, input: string): string[] {
  const leaf = ballotsByReceipt.get(parseReceipt(input).receipt)
  return isObject(leaf) && Array.isArray(leaf.choice) ? leaf.choice.map(String) : []
}

/** Parse a receipt hash or a saved receipt file. A damaged file yields an empty receipt. */
function parseReceipt(input: string): { receipt: string; leaf?: Json } {
  const text = input.trim()
  if (!text.startsWith('{')) return { receipt: text.toLowerCase() }
  try {
    const file = parse(new TextEncoder().encode(text))
    if (isObject(file) && isObject(file.leaf)) return { receipt: String(file.receipt).toLowerCase(), leaf: file.leaf }
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error
  }
  return { receipt: '' }
}
