/** A vote's count in words. The public site says the same in `gateway/site/results.py`. */
import type { DecisionRule, PreliminaryResult, VoteView } from '../../api/types'
import { percentOf } from './percent'
import { t } from './words'

export type Count = PreliminaryResult
type Vote = Pick<VoteView, 'candidates' | 'roll_kind'>

export interface Line {
  name: string
  ballots: number
  /** What became of a candidate. */
  mark: string
}

/** A rule compares a part with its whole: `4Y_heads >= 3P_heads`. */
const SHARE = /^(\d*)([pyPY])(_area|_heads)? (>=?) (\d*)\w+$/

/** Return a count, or nothing if it is not known. */
export const countOf = (of?: { [Part in keyof Count]?: Count[Part] | null } | null): Count | undefined =>
  of?.totals && of.outcome ? { totals: of.totals, outcome: of.outcome, elected: of.elected ?? null } : undefined

const nameIn = ({ candidates }: Vote, code: string): string =>
  candidates.find(each => each.code === code)?.name ?? t.options[code] ?? code

const hasWithdrawn = ({ candidates }: Vote, code: string): boolean =>
  candidates.some(each => each.code === code && each.withdrawn)

export function verdict(vote: Vote, { outcome, elected }: Count): string {
  if (!outcome.valid) return t.noQuorum
  if (!elected) return outcome.passed ? t.passed : t.notPassed
  const seated = elected.elected.filter(code => !hasWithdrawn(vote, code)).map(code => nameIn(vote, code))
  const withdrawn = elected.elected.filter(code => hasWithdrawn(vote, code)).map(code => nameIn(vote, code))
  return t.electedAre(seated) + (withdrawn.length ? t.vacatedBy(withdrawn) : '')
}

/** Return what follows a published count that has failed or has left seats vacant, or else nothing. */
export function sequel({ outcome, subject, run_off, followed_by, void_reason }: VoteView): string {
  if (followed_by) return t.nextRound
  if (!outcome || void_reason) return ''
  if (run_off) return t.runOffFollows(run_off.seats)
  if (outcome.passed) return ''
  if (subject === 'election' || subject === 'run_off') return t.electAgain
  if (!outcome.valid) return t.voteAgain
  return subject === 'recall' ? t.staysInOffice : t.notCarriedOut
}

/** Return the turnout that a rule demands, also as a number if the size of the roll is known. */
export function turnoutNeeded(rule: DecisionRule, kind: Vote['roll_kind'], size?: number | null): string {
  const shares = rule.valid_if.flatMap(({ left: [below, part], op, right: [above] }) => {
    if (!['p', 'P_heads', 'P_area'].includes(part)) return []
    const fraction = `${above}/${below}`
    const bar = t[op === '>' ? 'above' : 'atLeast'](true, t.shares[fraction] ?? fraction)
    if (part === 'P_area') return t.turnoutArea(bar)
    const [share, fewest] =
      kind === 'households' ? [t.turnoutHouseholds, t.fewestHouseholds] : [t.turnoutPeople, t.fewestPeople]
    return share(bar) + (size ? fewest(Math.ceil((size * above + Number(op === '>')) / below)) : '')
  })
  return shares.length ? t.turnoutNeeded(shares) : ''
}

/** Return the support that a proposal or a candidate needs. */
export function supportNeeded(rule: DecisionRule, kind: Vote['roll_kind']): string {
  const shares = rule.passes_if.map(({ left: [below, part], op, right: [above] }) => {
    const measure = part === 'Y_area' ? 'area' : kind === 'households' ? 'households' : 'people'
    const fraction = `${above}/${below}`
    return t[op === '>' ? 'above' : 'atLeast'](true, t.ofVoters[measure](t.shares[fraction] ?? fraction))
  })
  return t[rule.subject === 'election' || rule.subject === 'run_off' ? 'toBeElected' : 'toPass'](shares)
}

/** Return one sentence for each share that the rule demands. */
export function sentences({ roll_kind }: Vote, { outcome }: Count): string[] {
  return outcome.inequalities.flatMap(({ inequality, left, right, holds }) => {
    const [, below, letter, of, sign, above] = SHARE.exec(inequality) ?? []
    if (!letter) return []
    const [part, whole] = [left / Number(below || 1), right / Number(above || 1)]
    const amount =
      of === '_area'
        ? t.area((part / 100).toFixed(2))
        : t[roll_kind === 'households' ? 'households' : 'people'](String(part))
    const percent = percentOf(part, whole, Number(above || 1) / Number(below || 1)).toFixed(1)
    const fraction = `${above || 1}/${below || 1}`
    const bar = t[sign === '>' ? 'above' : 'atLeast'](holds, t.shares[fraction] ?? fraction)
    return t[letter.toLowerCase() === 'p' ? 'tookPart' : 'agreed'](amount, percent, bar)
  })
}

/** Return the options with their ballots; of candidates, those with most come first. */
export function lines(vote: Vote, { totals, elected }: Count): Line[] {
  const markOf = (code: string): string => {
    if (hasWithdrawn(vote, code)) return t.withdrawn
    if (elected?.elected.includes(code)) return t.elected
    return elected?.tied.includes(code) ? t.tied : ''
  }
  const codes = vote.candidates.length ? Object.keys(totals.options) : Object.keys(t.options)
  const found = codes.map(code => ({
    name: nameIn(vote, code),
    ballots: totals.options[code] ?? 0,
    mark: markOf(code),
  }))
  if (vote.candidates.length) found.sort((one, other) => other.ballots - one.ballots)
  return totals.invalid ? [...found, { name: t.spoiled, ballots: totals.invalid, mark: '' }] : found
}
