import type { CaseView, MergedReport } from '../../api/types'

/** Return whether a report is of another community or category than its main case, as one merged by mistake often is. */
export const isUnlike = (main: CaseView, { community, category }: MergedReport): boolean =>
  community !== main.community || (!!category && !!main.category && category !== main.category)

/** Return the merged reports that have every wanted word in their excerpt or note; those unlike the main case come first. */
export function findMerged(main: CaseView, wanted: string, noteOf: (report: MergedReport) => string): MergedReport[] {
  const parts = wanted.toLowerCase().split(/\s+/)
  return (main.merged ?? [])
    .filter(each => parts.every(part => `${each.excerpt} ${noteOf(each)}`.toLowerCase().includes(part)))
    .sort((one, other) => Number(isUnlike(main, other)) - Number(isUnlike(main, one)))
}
