/** "What decides" of docs/reference/decision-rules.md. Sides are BigInt: a multiple of a whole number can be above 2^53. */

export type Counts = Record<string, number>

export interface Judged {
  inequality: string
  left: number
  right: number
  holds: boolean
}

export interface Outcome {
  valid: boolean
  passed: boolean | null
  decided_by: string
  inequalities: Judged[]
}

const SIDE = /^(\d*)(\w+)$/

function side(term: string, counts: Counts): bigint {
  const [, times, name] = SIDE.exec(term)!
  return BigInt(times || 1) * BigInt(counts[name!]!)
}

function judge(inequality: string, counts: Counts): Judged & { formula: string } {
  const [first, sign, second] = inequality.split(' ') as [string, string, string]
  const left = side(first, counts)
  const right = side(second, counts)
  const isMet = sign === '<=' ? left <= right : left > right || (sign === '>=' && left === right)
  const relation = !right ? 'of' : left > right ? '>' : left < right ? '<' : '='
  return {
    inequality,
    left: Number(left),
    right: Number(right),
    // Nothing is decided by nobody.
    holds: isMet && right > 0n,
    formula: `${inequality}: ${left} ${relation} ${right}`,
  }
}

/** The names of the counts that inequalities compare. */
export const namesIn = (inequalities: string[]): string[] => [
  ...new Set(
    inequalities.flatMap(each =>
      each
        .split(' ')
        .filter((_, at) => at !== 1)
        .map(term => SIDE.exec(term)![2]!),
    ),
  ),
]

/** Each count, and the count that it is a part of. */
const PARTS = [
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

/** The first count that is more than its whole. */
export const tooLarge = (counts: Counts): string | undefined =>
  PARTS.find(([part, whole]) => counts[part]! > counts[whole]!)?.join(' > ')

/** Say whether enough took part, and then whether it passed. */
export function decide(validIf: string[], passesIf: string[], counts: Counts): Outcome {
  const validity = validIf.map(each => judge(each, counts))
  const valid = validity.every(({ holds }) => holds)
  const passing = valid ? passesIf.map(each => judge(each, counts)) : []
  const passed = valid && passesIf.length ? passing.every(({ holds }) => holds) : null
  const deciding = passing.length ? passing : validity
  const failed = deciding.filter(({ holds }) => !holds)
  return {
    valid,
    passed,
    decided_by: (failed.length ? failed : deciding).map(({ formula }) => formula).join(' and '),
    inequalities: [...validity, ...passing].map(({ formula: _, ...judged }) => judged),
  }
}
