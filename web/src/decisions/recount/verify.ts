/** Recounts a vote from its bundle, by docs/reference/bundle.md and docs/reference/decision-rules.md. */
import { bundleOf, FIELDS, headOf, misfit, type Bundle, type Field } from './bundle'
import type { CheckName, Fault, Finding, Known } from './checks/check'
import * as head from './checks/head'
import { board, choiceOf, corrections, earlier, receipt } from './checks/history'
import { participants, readBallots, readRoll, type BallotsRead } from './checks/lists'
import { outcome, sums, tally } from './checks/result'
import { hex, leafHash } from './hashes'
import { parse } from './json'
import { isSigned } from './signature'

export interface Recount {
  findings: Finding[]
  digest: string
  /** An open vote was published without its ballots. */
  withoutBallots: boolean
  /** All but the two long lists, to be shown; nothing if a field is missing. */
  head: Omit<Bundle, 'ballots'> | null
}

/** Told of how many entries of all have been counted. */
export type Progress = (done: number, all: number) => void

const TOLD_EVERY = 1000

/** The fields without which a check cannot be made. */
const NEEDS: Partial<Record<CheckName, readonly Field[]>> = {
  signature: ['key', 'signature'],
  vote: ['vote', 'rule', 'roll'],
  question: ['vote'],
  rule: ['rule', 'rule_hash'],
  roll: ['roll'],
  ballots: ['vote', 'roll', 'participated', 'quarantined', 'ballots_count', 'ballots_root'],
  tally: ['vote', 'totals', 'ballots_count'],
  outcome: ['vote', 'rule', 'roll', 'totals', 'counts', 'outcome'],
  corrections: ['vote', 'totals'],
}

/** Make every check. Throws: Unreadable, if the file is no bundle. */
export function recount(file: Uint8Array, known: Known, progress: Progress): Recount {
  const bundle = bundleOf(parse(file))
  const digest = hex(leafHash(headOf(bundle)))
  const { findings, receipts } = inside(bundle, progress)
  return {
    findings: [...findings, ...outside(bundle, digest, known, receipts)],
    digest,
    withoutBallots: !bundle.ballots,
    head: misfit(bundle, FIELDS) ? null : withoutLists(bundle),
  }
}

/** Make the checks that need nothing but the bundle. */
function inside(bundle: Bundle, progress: Progress): { findings: Finding[]; receipts: string[] | undefined } {
  const { ballots, roll } = bundle
  const all = roll.leaves.length + (ballots?.length ?? 0)
  let done = 0
  const step = () => void (++done % TOLD_EVERY || progress(done, all))
  const found = (check: CheckName, make: () => Fault): Finding => {
    const missing = misfit(bundle, NEEDS[check] ?? [])
    return finding(check, missing ? ['field', missing] : make())
  }
  const entries = readRoll(bundle, step)
  let counted: BallotsRead | undefined
  const count = (): Fault => {
    if (!ballots) return bundle.vote.mode === 'open' ? participants(bundle) : ['noBallots']
    counted = readBallots(bundle, ballots, entries.areas, step)
    return counted.fault ?? participants(bundle)
  }
  const findings = [
    found('signature', () => (isSigned(headOf(bundle), bundle.signature, bundle.key) ? undefined : ['notSigned'])),
    found('vote', () => head.vote(bundle)),
    found('question', () => head.question(bundle)),
    found('rule', () => head.rule(bundle)),
    found('roll', () => entries.fault),
    found('ballots', count),
    found('tally', () => (counted ? tally(bundle.totals, counted.totals) : sums(bundle))),
    found('outcome', () => outcome(bundle)),
    found('corrections', () => corrections(bundle)),
  ]
  return { findings, receipts: counted?.receipts }
}

const finding = (check: CheckName, fault: Fault): Finding => {
  const [why = '', ...what] = fault ?? []
  return { check, state: fault ? 'differs' : 'agrees', why, what: what.map(String) }
}

/** Make the checks against what the reader knows from elsewhere. */
function outside(bundle: Bundle, digest: string, known: Known, receipts?: string[]): Finding[] {
  const { key, receipts: kept = [], earlier: digests = [] } = known
  const isPrinted = known.root || known.digest || known.rollRoot || known.ruleHash
  const optional = (check: CheckName, isGiven: unknown, make: () => Fault, why = 'notGiven'): Finding =>
    isGiven ? finding(check, make()) : { check, state: 'skipped', why, what: [] }
  const counted = new Map(kept.length ? receipts?.map((each, at) => [each, bundle.ballots![at]!]) : [])
  const ofReceipt = (given: string): Finding => {
    const made = optional('receipt', given && receipts, () => receipt(counted, given), given ? 'openVote' : 'notGiven')
    return made.state === 'agrees' ? { ...made, what: choiceOf(counted, given) } : made
  }
  return [
    optional('key', key, () => (key!.toLowerCase() === bundle.key ? undefined : ['otherKey', bundle.key])),
    optional('board', isPrinted, () => board(bundle, digest, known)),
    optional('earlier', digests.length, () => earlier(bundle, digest, digests)),
    ...(kept.length ? kept : ['']).map(ofReceipt),
  ]
}

const withoutLists = ({ ballots: _, ...bundle }: Bundle): Recount['head'] => ({
  ...bundle,
  roll: { ...bundle.roll, leaves: [] },
})
