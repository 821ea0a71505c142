import type { Counts } from '../../../api/types'
import { percentOf } from '../../../decisions/result/percent'

/** The rules under which an assembly is called today, and the days of notice that they ask. */
const OF_REPRESENTATIVES = 'CN-2026.assembly'
const OF_RESIDENTS = 'CN-2026.residents'
export const RESIDENTS_NOTICE_DAYS = 10

export const ruleOf = (who: string): string => (who === 'representatives' ? OF_REPRESENTATIVES : OF_RESIDENTS)

/** How many may take part: the members of a representative assembly, else the residents or households. */
export const entitled = ({ m, n }: Counts): number => m ?? n ?? 0

/** How many must come: two thirds of the members, or more than half of the residents or households. */
export const quorum = (rule: string, counts: Counts): number =>
  rule === OF_REPRESENTATIVES ? Math.ceil((2 * entitled(counts)) / 3) : Math.floor(entitled(counts) / 2) + 1

/** Representatives are at least four fifths of the members; otherwise no attendance makes a quorum. */
export const hasEnoughRepresentatives = (representatives: number, members: number): boolean =>
  5 * representatives >= 4 * members

/** A share of those present in percent; more than half must agree. */
export const percent = (part: number, whole: number): number => percentOf(part, whole, 1 / 2)
