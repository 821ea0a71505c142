/** Checks of the totals, and of what the rule makes of them. */
import type { Bundle, Elected, Votes } from '../bundle'
import { canonical } from '../hashes'
import { has, type Json } from '../json'
import { isElection, RULES, type Rule } from '../rules'
import { decide, namesIn, tooLarge, type Counts } from '../verdict'
import type { Fault } from './check'

const isSame = (one: unknown, other: unknown): boolean => canonical(one as Json) === canonical(other as Json)

export function tally(stated: Bundle['totals'], counted: Bundle['totals']): Fault {
  if (isSame(stated, counted)) return undefined
  const codes = [...new Set([...Object.keys(counted.options), ...Object.keys(stated.options)])]
  const option = codes.find(code => !isSame(stated.options[code] ?? null, counted.options[code] ?? null))
  if (option === undefined) {
    const name = isSame(stated.all, counted.all) ? 'invalid' : 'all'
    return ['total', name, ...differing(counted[name], stated[name])]
  }
  return ['total', option, ...differing(counted.options[option], stated.options[option])]
}

/** Two totals as what differs: the votes, or the area if these are the same. */
const differing = (found?: Votes, stated?: Votes): [string | number, string | number] =>
  found?.heads === stated?.heads
    ? [squareMetres(found), squareMetres(stated)]
    : [found?.heads ?? '–', stated?.heads ?? '–']

const squareMetres = (votes?: Votes): string => `${(votes?.area_hundredths_m2 ?? 0) / 100} m²`

/** Without ballots, the parts of a question's totals still have to add up. */
export function sums({ ballots_count, totals: { all, options, invalid }, vote: { seats } }: Bundle): Fault {
  if (all.heads !== ballots_count) return ['total', 'all', ballots_count, all.heads]
  const parts = [...Object.values(options), invalid]
  const sum = (name: keyof Votes): number => parts.reduce((total, part) => total + part[name], 0)
  const found = { heads: sum('heads'), area_hundredths_m2: sum('area_hundredths_m2') }
  return seats > 1 || isSame(all, found) ? undefined : ['total', 'all', ...differing(found, all)]
}

/** What follows from the lists. The rest, such as the number of groups, is only in the bundle. */
function countsOf({ roll, totals: { all, options } }: Bundle): Counts {
  const { yes } = options
  return {
    n: roll.count,
    p: all.heads,
    T_heads: roll.count,
    P_heads: all.heads,
    T_area: roll.area_hundredths_m2,
    P_area: all.area_hundredths_m2,
    ...(yes && { y: yes.heads, Y_heads: yes.heads, Y_area: yes.area_hundredths_m2 }),
  }
}

export function outcome(bundle: Bundle): Fault {
  const { counts, rule } = bundle
  const law = RULES.get(String(rule.code))
  if (!law) return ['unknownRule', String(rule.code)]
  const derived = countsOf(bundle)
  const wrong = Object.keys(counts).find(name => counts[name] !== (derived[name] ?? counts[name]))
  if (wrong) return ['counts', wrong, derived[wrong]!, counts[wrong]!]
  const missing = namesIn(isElection(law) ? law.valid_if : [...law.valid_if, ...law.passes_if]).find(
    name => !has(counts, name),
  )
  const impossible = missing ?? tooLarge(counts)
  if (impossible) return ['impossible', impossible]
  const found = isElection(law) ? elect(bundle, law) : decide(law.valid_if, law.passes_if, counts)
  return isSame(found, bundle.outcome) ? undefined : ['outcome', found.decided_by]
}

function elect({ counts, totals, vote: { options, seats } }: Bundle, law: Rule): Elected {
  const votes = (code: string): number => totals.options[code]?.heads ?? 0
  const judged = options.map(
    code => [code, decide(law.valid_if, law.passes_if, { ...counts, y: votes(code) })] as const,
  )
  const best = judged.filter(([, { passed }]) => passed).map(([code]) => code)
  best.sort((one, other) => votes(other) - votes(one) || (one < other ? -1 : 1))
  const last = best[seats - 1]
  const next = best[seats]
  // Whoever has as many ballots as the first without a seat has none either.
  const tied = last && next && votes(last) === votes(next) ? best.filter(code => votes(code) === votes(last)) : []
  const elected = best.slice(0, seats).filter(code => !tied.includes(code))
  const { valid, decided_by } = decide(law.valid_if, [], counts)
  return { valid, decided_by, elected, tied, vacant: seats - elected.length, candidates: Object.fromEntries(judged) }
}
