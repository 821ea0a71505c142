import type { CaseSummary, SimilarCase, TriageItem } from '../api/types'
import { isLiveDanger } from '../danger/state'

/** What is compared of a report and the case that it is to be merged into. */
export interface Compared {
  community?: string | undefined
  category?: string | null | undefined
  confidential?: boolean | undefined
  excerpt?: string | undefined
  text?: string | undefined
}

export type Difference = 'community' | 'category' | 'confidential' | 'wordless'

function differs(name: Difference, main: Compared, report: Compared): boolean {
  // A merged report leaves the list of recordings to hear, and only words are checked for a danger.
  if (name === 'wordless') return (report.excerpt ?? report.text) === ''
  if (name === 'confidential') return !main[name] !== !report[name]
  return !!main[name] && !!report[name] && main[name] !== report[name]
}

/** Return in what the reports differ from their main case; what is unknown on either side is no difference. */
export const differences = (main: Compared, reports: readonly Compared[]): Difference[] =>
  (['wordless', 'community', 'category', 'confidential'] as const).filter(name =>
    reports.some(report => differs(name, main, report)),
  )

/** Return the reports that cannot go into a main case: a danger to life is merged only into an unresolved danger. */
export const dangersLeftOut = <Report extends Pick<CaseSummary, 'danger'>>(
  main: Pick<CaseSummary, 'danger' | 'step'> | undefined,
  reports: readonly Report[],
): Report[] => (main && isLiveDanger(main) ? [] : reports.filter(each => each.danger))

/** Return the cases that `except` can be merged into: those that are classified, then new reports, each oldest first. */
export const classifiedFirst = <Case extends Pick<CaseSummary, 'case_id' | 'step' | 'reported_at'>>(
  cases: readonly Case[],
  except: string | undefined,
): Case[] =>
  cases
    .filter(each => each.case_id !== except)
    .sort((a, b) => Number(b.step > 1) - Number(a.step > 1) || a.reported_at.localeCompare(b.reported_at))

const MOST_RELATED = 2

/** Return the main cases that a search offers. A few classified ones in other words come before the new reports. */
export function mainCases<Case extends Pick<CaseSummary, 'case_id' | 'step' | 'reported_at' | 'related'>>(
  found: readonly Case[],
  except: string | undefined,
): Case[] {
  const exact = classifiedFirst(
    found.filter(each => !each.related),
    except,
  )
  const related = found.filter(each => each.related && each.step > 1 && each.case_id !== except)
  return [
    ...exact.filter(each => each.step > 1),
    ...related.slice(0, MOST_RELATED),
    ...exact.filter(each => each.step <= 1),
  ]
}

const MOST_SIMILAR = 3

/** Return the cases outside a selection that most of its reports resemble. */
export function similarToAll(reports: readonly Pick<TriageItem, 'case_id' | 'similar'>[]): SimilarCase[] {
  const selected = new Set(reports.map(each => each.case_id))
  const all = reports.flatMap(each => each.similar ?? []).filter(each => !selected.has(each.case_id))
  const countOf = (id: string): number => all.filter(each => each.case_id === id).length
  return [...new Map(all.map(each => [each.case_id, each])).values()]
    .filter(each => 2 * countOf(each.case_id) >= reports.length)
    .sort((a, b) => countOf(b.case_id) - countOf(a.case_id))
    .slice(0, MOST_SIMILAR)
}

/** Return the oldest report that another resembles, in the largest group of similar ones; failing that, the oldest. */
export function likeliestMain<Report extends Pick<TriageItem, 'case_id' | 'similar' | 'reported_at'>>(
  reports: readonly Report[],
): Report | undefined {
  const similarIds = (report: Report): string[] => report.similar?.map(each => each.case_id) ?? []
  const groups = new Map<string, Set<string>>()
  for (const report of reports) {
    const group = new Set([report.case_id, ...similarIds(report)].flatMap(id => [...(groups.get(id) ?? [id])]))
    for (const id of group) groups.set(id, group)
  }
  const oldestFirst = [...reports].sort((a, b) => a.reported_at.localeCompare(b.reported_at))
  const [largest = []] = oldestFirst
    .map(report => oldestFirst.filter(each => groups.get(report.case_id)!.has(each.case_id)))
    .sort((a, b) => b.length - a.length)
  const resembled = new Set(largest.flatMap(similarIds))
  return largest.find(each => resembled.has(each.case_id)) ?? largest[0]
}
