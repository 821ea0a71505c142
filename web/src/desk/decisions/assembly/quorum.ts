import type { Counts } from '../../../api/types'
import { toPercent } from '../../../decisions/result/percent'

/** The codes of the rules in force for new assemblies. */
const REPRESENTATIVES_RULE = 'CN-2026.assembly'
const RESIDENTS_RULE = 'CN-2026.residents'
export const RESIDENTS_NOTICE_DAYS = 10

export const ruleCode = (electorate: string): string =>
  electorate === 'representatives' ? REPRESENTATIVES_RULE : RESIDENTS_RULE

/** How many may take part: the members of a representative assembly, else the residents or households. */
export const eligibleCount = ({ m, n }: Counts): number => m ?? n ?? 0

/** How many must come: two thirds of the members, or more than half of the residents or households. */
export const quorum = (rule: string, counts: Counts): number =>
  rule === REPRESENTATIVES_RULE ? Math.ceil((2 * eligibleCount(counts)) / 3) : Math.floor(eligibleCount(counts) / 2) + 1

/** An assembly is valid only if at least four fifths of its members are representatives. */
export const hasEnoughRepresentatives = (representatives: number, members: number): boolean =>
  5 * representatives >= 4 * members

/** Return a percentage of those present, without rounding across the 50% pass mark. */
export const percentOfPresent = (part: number, whole: number): number => toPercent(part, whole, 1 / 2)
