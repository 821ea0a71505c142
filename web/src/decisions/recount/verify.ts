/** Recounts a vote from its bundle, by docs/reference/bundle.md and docs/reference/decision-rules.md. */
import {
  countDestroyed,
  toBundle,
  FIELDS,
  signedHead,
  findInvalidField,
  hasBoxes,
  type Bundle,
  type Field,
} from './bundle'
import { checkBoxes, sumOver, withSubtotals } from './checks/boxes'
import type { CheckName, Failure, Finding, KnownValues } from './checks/check'
import { checkPosts, checkQuestion, checkRule, checkVote } from './checks/head'
import {
  checkNoticeBoard,
  choiceForReceipt,
  checkCorrections,
  checkEarlierDigests,
  checkReceipt,
} from './checks/history'
import { checkTurnout, checkBallots, checkRoll, type BallotsCheck } from './checks/lists'
import { checkOutcome, checkSums, checkTally } from './checks/result'
import { hex, leafHash } from './hashes'
import { parse } from './json'
import { isSignatureValid } from './signature'

export interface Recount {
  findings: Finding[]
  digest: string
  /** An open vote was published without its ballots. */
  withoutBallots: boolean
  /** The bundle without roll entries and ballots, for display. Null if a field is invalid. */
  head: Omit<Bundle, 'ballots'> | null
}

export type OnProgress = (done: number, total: number) => void

const ENTRIES_PER_PROGRESS_REPORT = 1000

const REQUIRED_FIELDS: Partial<Record<CheckName, readonly Field[]>> = {
  signature: ['key', 'signature'],
  vote: ['vote', 'paper', 'rule', 'roll'],
  question: ['vote'],
  rule: ['rule', 'rule_hash'],
  roll: ['roll'],
  ballots: ['vote', 'paper', 'roll', 'participated', 'quarantined', 'ballots_count', 'ballots_root', 'boxes'],
  boxes: ['vote', 'paper', 'roll', 'ballots_count', 'boxes'],
  tally: ['vote', 'totals', 'ballots_count', 'boxes'],
  outcome: ['vote', 'paper', 'rule', 'roll', 'totals', 'counts', 'outcome', 'posts'],
  corrections: ['vote', 'totals'],
}

const PAPERS_NOT_CHECKED: Finding = { check: 'papers', state: 'skipped', why: 'sumsNotPapers', what: [] }

/** Run every check. Throws: UnreadableFile, if the file is not a bundle. */
export function recount(file: Uint8Array, known: KnownValues, onProgress: OnProgress): Recount {
  const bundle = toBundle(parse(file))
  const digest = hex(leafHash(signedHead(bundle)))
  const { findings, receipts } = checkConsistency(bundle, onProgress)
  return {
    findings: [...findings, ...checkKnownValues(bundle, digest, known, receipts)],
    digest,
    withoutBallots: !bundle.ballots,
    head: findInvalidField(bundle, FIELDS) ? null : withoutLists(bundle),
  }
}

/** Run the checks that need only the bundle. */
function checkConsistency(
  bundle: Bundle,
  onProgress: OnProgress,
): { findings: Finding[]; receipts: string[] | undefined } {
  const { ballots, roll } = bundle
  const total = roll.leaves.length + (ballots?.length ?? 0)
  let done = 0
  const onEntry = () => {
    if (++done % ENTRIES_PER_PROGRESS_REPORT === 0) onProgress(done, total)
  }
  const runCheck = (check: CheckName, run: () => Failure): Finding => {
    const missing = findInvalidField(bundle, REQUIRED_FIELDS[check] ?? [])
    return toFinding(check, missing ? ['field', missing] : run())
  }
  const rollCheck = checkRoll(bundle, onEntry)
  let counted: BallotsCheck | undefined
  const countBallots = (): Failure => {
    if (!ballots) return bundle.vote.mode === 'open' ? checkTurnout(bundle) : ['noBallots']
    counted = checkBallots(bundle, ballots, rollCheck.areas, onEntry)
    return counted.failure ?? checkTurnout(bundle)
  }
  const findings = [
    runCheck('signature', () =>
      isSignatureValid(signedHead(bundle), bundle.signature, bundle.key) ? undefined : ['notSigned'],
    ),
    runCheck('vote', () => checkVote(bundle) ?? checkPosts(bundle)),
    runCheck('question', () => checkQuestion(bundle)),
    runCheck('rule', () => checkRule(bundle)),
    runCheck('roll', () => rollCheck.failure),
    runCheck('ballots', countBallots),
    ...(hasBoxes(bundle) ? [runCheck('boxes', () => checkBoxes(bundle)), PAPERS_NOT_CHECKED] : []),
    runCheck('tally', () =>
      counted ? checkTally(bundle.totals, withSubtotals(bundle, counted.totals)) : checkSums(bundle),
    ),
    runCheck('outcome', () => checkOutcome(bundle)),
    runCheck('corrections', () => checkCorrections(bundle)),
  ]
  return { findings, receipts: counted?.receipts }
}

const toFinding = (check: CheckName, failure: Failure): Finding => {
  const [why = '', ...what] = failure ?? []
  return { check, state: failure ? 'differs' : 'agrees', why, what: what.map(String) }
}

/** Compare the bundle with the values that the user supplied. */
function checkKnownValues(bundle: Bundle, digest: string, known: KnownValues, receipts?: string[]): Finding[] {
  const { key, receipts: userReceipts = [], earlier: digests = [] } = known
  const hasBoardValues = known.root || known.digest || known.rollRoot || known.ruleHash
  const runIfGiven = (check: CheckName, isGiven: unknown, run: () => Failure, why = 'notGiven'): Finding =>
    isGiven ? toFinding(check, run()) : { check, state: 'skipped', why, what: [] }
  const ballotsByReceipt = new Map(
    userReceipts.length ? receipts?.map((each, index) => [each, bundle.ballots![index]!]) : [],
  )
  const receiptFinding = (given: string): Finding => {
    const finding = runIfGiven(
      'receipt',
      given && receipts,
      () => checkReceipt(ballotsByReceipt, given),
      given ? 'openVote' : 'notGiven',
    )
    if (finding.why === 'notCounted' && hidesOnlineBallots(bundle))
      return { check: 'receipt', state: 'skipped', why: 'inSubtotal', what: [] }
    if (finding.why === 'notCounted' && !bundle.ballots?.length && countDestroyed(bundle))
      return { check: 'receipt', state: 'skipped', why: 'destroyed', what: [] }
    return finding.state === 'agrees' ? { ...finding, what: choiceForReceipt(ballotsByReceipt, given) } : finding
  }
  return [
    runIfGiven('key', key, () => (key!.toLowerCase() === bundle.key ? undefined : ['otherKey', bundle.key])),
    runIfGiven('board', hasBoardValues, () => checkNoticeBoard(bundle, digest, known)),
    runIfGiven('earlier', digests.length, () => checkEarlierDigests(bundle, digest, digests)),
    ...(userReceipts.length ? userReceipts : ['']).map(receiptFinding),
  ]
}

const hidesOnlineBallots = (bundle: Bundle): boolean =>
  !bundle.ballots?.length && sumOver(bundle, box => box.online) > 0

const withoutLists = ({ ballots: _, ...bundle }: Bundle): Recount['head'] => ({
  ...bundle,
  roll: { ...bundle.roll, leaves: [] },
})
