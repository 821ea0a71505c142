/** A vote's count in words. The public site says the same in `gateway/site/results.py`. */
import type { DecisionRule, PreliminaryResult, VoteView } from '../../api/types'
import { toPercent } from './percent'
import { t } from './words'

export type Count = PreliminaryResult
type Vote = Pick<VoteView, 'candidates' | 'roll_kind'>

export interface ResultRow {
  name: string
  ballots: number
  /** A candidate's status: elected, tied or withdrawn. */
  mark: string
}

/** A rule compares a part with its whole: `4Y_heads >= 3P_heads`. */
const INEQUALITY = /^(\d*)([pyPY])(_area|_heads)? (>=?) (\d*)\w+$/

/** Extract the count from a vote or a preliminary result, if it has one. */
export const extractCount = (source?: { [Part in keyof Count]?: Count[Part] | null } | null): Count | undefined =>
  source?.totals && source.outcome
    ? { totals: source.totals, outcome: source.outcome, elected: source.elected ?? null }
    : undefined

const optionName = ({ candidates }: Vote, code: string): string =>
  candidates.find(each => each.code === code)?.name ?? t.options[code] ?? code

const hasWithdrawn = ({ candidates }: Vote, code: string): boolean =>
  candidates.some(each => each.code === code && each.withdrawn)

export function describeOutcome(vote: Vote, { outcome, elected }: Count): string {
  if (!outcome.valid) return t.noQuorum
  if (!elected) return outcome.passed ? t.passed : t.notPassed
  const seated = elected.elected.filter(code => !hasWithdrawn(vote, code)).map(code => optionName(vote, code))
  const withdrawn = elected.elected.filter(code => hasWithdrawn(vote, code)).map(code => optionName(vote, code))
  return t.electedAre(seated) + (withdrawn.length ? t.vacatedBy(withdrawn) : '')
}

/** Describe what happens after a result that failed or left seats vacant. Empty for any other result. */
export function describeNextStep({ outcome, subject, run_off, followed_by, void_reason }: VoteView): string {
  if (followed_by) return t.nextRound
  if (!outcome || void_reason) return ''
  if (run_off) return t.runOffFollows(run_off.seats)
  if (outcome.passed) return ''
  if (subject === 'election' || subject === 'run_off') return t.electAgain
  if (!outcome.valid) return t.voteAgain
  return subject === 'recall' ? t.staysInOffice : t.notCarriedOut
}

const voterUnit = (kind: Vote['roll_kind']) => (kind === 'households' ? 'households' : 'people')
const formatFraction = (numerator: number, denominator: number): string =>
  t.shares[`${numerator}/${denominator}`] ?? `${numerator}/${denominator}`
const describeThreshold = (operator: string, share: string, isMet = true): string =>
  (operator === '>' ? t.above : t.atLeast)(isMet, share)

/** Return the turnout that a rule demands, also as a number if the size of the roll is known. */
export function describeTurnoutNeeded(rule: DecisionRule, kind: Vote['roll_kind'], size?: number | null): string {
  const shares = rule.valid_if.flatMap(({ left: [denominator, part], op, right: [numerator] }) => {
    if (!['p', 'P_heads', 'P_area'].includes(part)) return []
    const threshold = describeThreshold(op, formatFraction(numerator, denominator))
    if (part === 'P_area') return t.turnoutArea(threshold)
    const strictMargin = op === '>' ? 1 : 0
    const minimum = size ? Math.ceil((size * numerator + strictMargin) / denominator) : 0
    if (kind === 'households') return t.turnoutHouseholds(threshold) + (minimum ? t.fewestHouseholds(minimum) : '')
    return t.turnoutPeople(threshold) + (minimum ? t.fewestPeople(minimum) : '')
  })
  return shares.length ? t.turnoutNeeded(shares) : ''
}

/** Return the support that a proposal or a candidate needs. */
export function describeSupportNeeded(rule: DecisionRule, kind: Vote['roll_kind']): string {
  const shares = rule.passes_if.map(({ left: [denominator, part], op, right: [numerator] }) => {
    const measure = part === 'Y_area' ? 'area' : voterUnit(kind)
    return describeThreshold(op, t.ofVoters[measure](formatFraction(numerator, denominator)))
  })
  return t[rule.subject === 'election' || rule.subject === 'run_off' ? 'toBeElected' : 'toPass'](shares)
}

/** Return one sentence for each share that the rule demands. */
export function describeShares({ roll_kind }: Vote, { outcome }: Count): string[] {
  return outcome.inequalities.flatMap(({ inequality, left, right, holds }) => {
    const [, denominator, letter, measure, operator, numerator] = INEQUALITY.exec(inequality) ?? []
    if (!letter) return []
    const partFactor = Number(denominator || 1)
    const wholeFactor = Number(numerator || 1)
    const part = left / partFactor
    const amount = measure === '_area' ? t.area((part / 100).toFixed(2)) : t[voterUnit(roll_kind)](String(part))
    const percent = toPercent(part, right / wholeFactor, wholeFactor / partFactor).toFixed(1)
    const threshold = describeThreshold(operator!, formatFraction(wholeFactor, partFactor), holds)
    const isTurnout = letter.toLowerCase() === 'p'
    return (isTurnout ? t.tookPart : t.agreed)(amount, percent, threshold)
  })
}

/** Return each option with its ballots. Candidates are sorted by ballots, descending. */
export function resultRows(vote: Vote, { totals, elected }: Count): ResultRow[] {
  const candidateStatus = (code: string): string => {
    if (hasWithdrawn(vote, code)) return t.withdrawn
    if (elected?.elected.includes(code)) return t.elected
    return elected?.tied.includes(code) ? t.tied : ''
  }
  const codes = vote.candidates.length ? Object.keys(totals.options) : Object.keys(t.options)
  const rows = codes.map(code => ({
    name: optionName(vote, code),
    ballots: totals.options[code] ?? 0,
    mark: candidateStatus(code),
  }))
  if (vote.candidates.length) rows.sort((a, b) => b.ballots - a.ballots)
  return totals.invalid ? [...rows, { name: t.spoiled, ballots: totals.invalid, mark: '' }] : rows
}
