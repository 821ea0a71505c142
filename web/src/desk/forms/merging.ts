/** What is compared of a report and the case that it is to be merged into. */
export interface Compared {
  community?: string | undefined
  category?: string | null | undefined
}

export type Difference = 'community' | 'category'

/** Return in what the reports differ from their main case; what is unknown on either side is no difference. */
export const differences = (main: Compared, reports: readonly Compared[]): Difference[] =>
  (['community', 'category'] as const).filter(name =>
    reports.some(report => main[name] && report[name] && main[name] !== report[name]),
  )
