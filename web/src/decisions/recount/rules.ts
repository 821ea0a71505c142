/** The rules of docs/reference/decision-rules.md, as the law has them. A bundle brings its own copy, which has to say the same. */

interface Days {
  notice_days: number
  roll_days: number
  objection_days: number
  ruling_days: number
  publication_days: number
  proxies: number
}

export interface Rule extends Days {
  code: string
  set: string
  effective_from: string
  subject: string
  electorates: string[]
  demand: string[]
  valid_if: string[]
  passes_if: string[]
}

const SINCE = { 'CN-1990': '1990-01-01', 'CN-2026': '2026-01-01', 'CN-OWNERS': '2021-01-01' }

/** Days of notice, of the roll, of objections, of the ruling and of publication; mandates that one person can hold. */
const days = (
  notice_days: number,
  roll_days: number,
  objection_days: number,
  ruling_days: number,
  proxies: number,
): Days => ({
  notice_days,
  roll_days,
  objection_days,
  ruling_days,
  publication_days: 15,
  proxies,
})

const rule = (
  code: string,
  subject: string,
  electorates: string[],
  demand: string,
  valid: string,
  passes: string,
  times = days(0, 0, 0, 0, 0),
): Rule => {
  const set = code.split('.')[0] as keyof typeof SINCE
  const split = (text: string) => (text ? text.split(', ') : [])
  return {
    ...times,
    code,
    set,
    subject,
    electorates,
    effective_from: SINCE[set],
    demand: split(demand),
    valid_if: split(valid),
    passes_if: split(passes),
  }
}

const RESIDENTS = ['adults', 'households']
const DELEGATES = ['delegates']
const REPRESENTATIVES = ['representatives']
const OWNING = ['owners']
const HALF = '2p > n'
const TWO_THIRDS = '3p > 2n'
const MORE_THAN_HALF = '2y > p'
const A_THIRD = '3y >= p'
const OF_2026 = '10a >= N, 3r >= reps'
const OWNERS = '3P_area >= 2T_area, 3P_heads >= 2T_heads'

const ALL = [
  rule('CN-1990.residents', 'question', RESIDENTS, '5a >= n, 3g >= groups', HALF, MORE_THAN_HALF),
  rule(
    'CN-1990.delegates',
    'question',
    DELEGATES,
    '5a >= N, 3g >= groups',
    `n >= 2groups, n <= 3groups, ${HALF}`,
    MORE_THAN_HALF,
  ),
  rule('CN-2026.residents', 'question', RESIDENTS, OF_2026, HALF, MORE_THAN_HALF, days(10, 0, 0, 0, 0)),
  rule('CN-2026.assembly', 'question', REPRESENTATIVES, '5r >= reps', '5reps >= 4m, 3p >= 2m', MORE_THAN_HALF),
  rule('CN-2026.election', 'election', RESIDENTS, '', HALF, MORE_THAN_HALF, days(0, 20, 5, 3, 3)),
  rule(
    'CN-2026.election.representatives',
    'election',
    REPRESENTATIVES,
    '',
    TWO_THIRDS,
    MORE_THAN_HALF,
    days(0, 20, 5, 3, 0),
  ),
  rule('CN-2026.run_off', 'run_off', RESIDENTS, '', HALF, A_THIRD, days(0, 20, 5, 3, 3)),
  rule('CN-2026.run_off.representatives', 'run_off', REPRESENTATIVES, '', TWO_THIRDS, A_THIRD, days(0, 20, 5, 3, 0)),
  rule('CN-2026.recall', 'recall', RESIDENTS, OF_2026, HALF, MORE_THAN_HALF, days(0, 0, 0, 0, 3)),
  rule('CN-2026.recall.representatives', 'recall', REPRESENTATIVES, OF_2026, TWO_THIRDS, MORE_THAN_HALF),
  rule(
    'CN-OWNERS.ordinary',
    'question',
    OWNING,
    '5s >= owners',
    OWNERS,
    '2Y_area > P_area, 2Y_heads > P_heads',
    days(15, 0, 0, 0, 0),
  ),
  rule(
    'CN-OWNERS.major',
    'question',
    OWNING,
    '5s >= owners',
    OWNERS,
    '4Y_area >= 3P_area, 4Y_heads >= 3P_heads',
    days(15, 0, 0, 0, 0),
  ),
]

/** Whether people are chosen by a rule. */
export const isElection = ({ subject }: Rule): boolean => subject === 'election' || subject === 'run_off'

export const RULES: ReadonlyMap<string, Rule> = new Map(ALL.map(each => [each.code, each]))
