import type { CaseSummary, SimilarCase, TriageItem } from '../api/types'
import { isLiveDanger } from '../danger/state'

/** The fields that are compared before a report is merged into a main case. */
export interface MergeFields {
  community?: string | undefined
  category?: string | null | undefined
  confidential?: boolean | undefined
  excerpt?: string | undefined
  text?: string | undefined
}

export type Difference = 'community' | 'category' | 'confidential' | 'wordless'

function differs(name: Difference, main: MergeFields, report: MergeFields): boolean {
  // A report without text needs a warning: once merged, nobody listens to its recording, which may describe a danger.
  if (name === 'wordless') return (report.excerpt ?? report.text) === ''
  if (name === 'confidential') return !main[name] !== !report[name]
  return !!main[name] && !!report[name] && main[name] !== report[name]
}

/** List the ways in which reports differ from their main case. Unknown values are ignored. */
export const differences = (main: MergeFields, reports: readonly MergeFields[]): Difference[] =>
  (['wordless', 'community', 'category', 'confidential'] as const).filter(name =>
    reports.some(report => differs(name, main, report)),
  )

/** Return the reports whose suggested categories do not include that of their main case. */
export const findOutliers = <Report extends Pick<TriageItem, 'suggestions'>>(
  main: MergeFields,
  reports: readonly Report[],
): Report[] =>
  reports.filter(
    ({ suggestions }) =>
      main.category && suggestions?.length && suggestions.every(({ category }) => category !== main.category),
  )

/** Return the reports that cannot go into a main case: a danger to life is merged only into an unresolved danger. */
export const unmergeableDangers = <Report extends Pick<CaseSummary, 'danger'>>(
  main: Pick<CaseSummary, 'danger' | 'step'> | undefined,
  reports: readonly Report[],
): Report[] => (main && isLiveDanger(main) ? [] : reports.filter(report => report.danger))

/** `step` is a case's stage, from 1 (a new report) to 6. */
const isClassified = ({ step }: Pick<CaseSummary, 'step'>): boolean => step > 1

/** Return the cases that `excludedId` can be merged into: classified ones, then new reports, each oldest first. */
export const classifiedFirst = <Case extends Pick<CaseSummary, 'case_id' | 'step' | 'reported_at'>>(
  cases: readonly Case[],
  excludedId: string | undefined,
): Case[] =>
  cases
    .filter(item => item.case_id !== excludedId)
    .sort((a, b) => Number(isClassified(b)) - Number(isClassified(a)) || a.reported_at.localeCompare(b.reported_at))

const MAX_RELATED = 2

/** Rank search results for merging: classified matches, then a few related classified cases, then new reports. */
export function rankMergeTargets<Case extends Pick<CaseSummary, 'case_id' | 'step' | 'reported_at' | 'related'>>(
  results: readonly Case[],
  excludedId: string | undefined,
): Case[] {
  const exact = classifiedFirst(
    results.filter(item => !item.related),
    excludedId,
  )
  const related = results.filter(item => item.related && isClassified(item) && item.case_id !== excludedId)
  return [...exact.filter(isClassified), ...related.slice(0, MAX_RELATED), ...exact.filter(item => !isClassified(item))]
}

const MAX_SIMILAR = 3

/** Return the cases outside a selection that at least half of its reports resemble. */
export function similarToAll(reports: readonly Pick<TriageItem, 'case_id' | 'similar'>[]): SimilarCase[] {
  const selected = new Set(reports.map(report => report.case_id))
  const mentions = reports.flatMap(report => report.similar ?? []).filter(report => !selected.has(report.case_id))
  const countMentions = (id: string): number => mentions.filter(item => item.case_id === id).length
  return [...new Map(mentions.map(item => [item.case_id, item])).values()]
    .filter(item => 2 * countMentions(item.case_id) >= reports.length)
    .sort((a, b) => countMentions(b.case_id) - countMentions(a.case_id))
    .slice(0, MAX_SIMILAR)
}

/** Suggest a main case: in the largest group of similar reports, the oldest one that another report points to. */
export function suggestMainCase<Report extends Pick<TriageItem, 'case_id' | 'similar' | 'reported_at'>>(
  reports: readonly Report[],
): Report | undefined {
  const similarIds = (report: Report): string[] => report.similar?.map(item => item.case_id) ?? []
  const groups = new Map<string, Set<string>>()
  for (const report of reports) {
    const group = new Set([report.case_id, ...similarIds(report)].flatMap(id => [...(groups.get(id) ?? [id])]))
    for (const id of group) groups.set(id, group)
  }
  const oldestFirst = [...reports].sort((a, b) => a.reported_at.localeCompare(b.reported_at))
  const [largest = []] = oldestFirst
    .map(report => oldestFirst.filter(item => groups.get(report.case_id)!.has(item.case_id)))
    .sort((a, b) => b.length - a.length)
  const resembled = new Set(largest.flatMap(similarIds))
  return largest.find(item => resembled.has(item.case_id)) ?? largest[0]
}
