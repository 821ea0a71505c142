/** Evaluates the inequalities of docs/reference/decision-rules.md. Uses BigInt, since products can exceed 2^53. */

export type Counts = Record<string, number>

export interface EvaluatedInequality {
  inequality: string
  left: number
  right: number
  holds: boolean
}

export interface Outcome {
  valid: boolean
  /** Null if too few took part, or if only the quorum was tested. */
  passed: boolean | null
  /** The deciding inequalities with their numbers, such as `2y > p: 120 > 100`. */
  decided_by: string
  inequalities: EvaluatedInequality[]
}

/** An optional factor and the name of a count, such as `2p`. */
const TERM = /^(\d*)(\w+)$/

function evaluateTerm(term: string, counts: Counts): bigint {
  const [, factor, name] = TERM.exec(term)!
  return BigInt(factor || 1) * BigInt(counts[name!]!)
}

/** Return the sign to print between two values. A base of zero is not compared: it reads `0 of 0`. */
function relationSign(left: bigint, right: bigint): string {
  if (!right) return 'of'
  if (left === right) return '='
  return left > right ? '>' : '<'
}

function evaluate(inequality: string, counts: Counts): EvaluatedInequality & { formula: string } {
  const [first, sign, second] = inequality.split(' ') as [string, string, string]
  const left = evaluateTerm(first, counts)
  const right = evaluateTerm(second, counts)
  const isMet = sign === '<=' ? left <= right : left > right || (sign === '>=' && left === right)
  return {
    inequality,
    left: Number(left),
    right: Number(right),
    // A threshold is never met when its base is zero.
    holds: isMet && right > 0n,
    formula: `${inequality}: ${left} ${relationSign(left, right)} ${right}`,
  }
}

/** The names of the counts that inequalities compare. */
export function referencedCounts(inequalities: string[]): string[] {
  const terms = inequalities.flatMap(inequality => inequality.split(/ [<>]=? /))
  return [...new Set(terms.map(term => TERM.exec(term)![2]!))]
}

/** Pairs of counts in which the first cannot exceed the second. */
const PART_AND_WHOLE = [
  ['p', 'n'],
  ['p', 'm'],
  ['y', 'p'],
  ['a', 'N'],
  ['r', 'reps'],
  ['reps', 'm'],
  ['g', 'groups'],
  ['s', 'owners'],
  ['P_area', 'T_area'],
  ['Y_area', 'P_area'],
  ['P_heads', 'T_heads'],
  ['Y_heads', 'P_heads'],
] as const

/** Return the first count that exceeds its total, written as `p > n`. */
export const findImpossibleCount = (counts: Counts): string | undefined =>
  PART_AND_WHOLE.find(([part, whole]) => counts[part]! > counts[whole]!)?.join(' > ')

/** Say whether enough took part, and then whether it passed. */
export function decide(validIf: string[], passesIf: string[], counts: Counts): Outcome {
  const validity = validIf.map(inequality => evaluate(inequality, counts))
  const valid = validity.every(({ holds }) => holds)
  const passing = valid ? passesIf.map(inequality => evaluate(inequality, counts)) : []
  const passed = valid && passesIf.length ? passing.every(({ holds }) => holds) : null
  const deciding = passing.length ? passing : validity
  const failed = deciding.filter(({ holds }) => !holds)
  return {
    valid,
    passed,
    decided_by: (failed.length ? failed : deciding).map(({ formula }) => formula).join(' and '),
    inequalities: [...validity, ...passing].map(({ formula: _, ...evaluated }) => evaluated),
  }
}
