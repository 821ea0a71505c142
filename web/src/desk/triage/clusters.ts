import type { TriageItem } from '../../api/types'
import { DAY_MS } from '../../time/clock'

type ReportSummary = Pick<TriageItem, 'category' | 'community' | 'confidential' | 'reported_at' | 'suggestions'>

/** Reports of one community that seem to be of one category. */
export interface Cluster<Report> {
  community: string
  category: string
  reports: Report[]
}

const MIN_REPORTS = 5
/** A suggestion below this is a guess. */
const MIN_CONFIDENCE = 0.2

function likelyCategory({ category, suggestions }: ReportSummary): string | null {
  const [likeliest] = suggestions ?? []
  return category ?? (likeliest && likeliest.share >= MIN_CONFIDENCE ? likeliest.category : null)
}

/** Return the largest cluster among the reports of the last day, if there is one. Confidential ones are ignored. */
export function findLargestCluster<Report extends ReportSummary>(
  reports: readonly Report[],
  now: number,
): Cluster<Report> | undefined {
  const clusters = new Map<string, Cluster<Report>>()
  for (const report of reports) {
    const category = likelyCategory(report)
    if (!category || report.confidential || now - Date.parse(report.reported_at) > DAY_MS) continue
    const key = `${report.community} ${category}`
    if (!clusters.has(key)) clusters.set(key, { community: report.community, category, reports: [] })
    clusters.get(key)!.reports.push(report)
  }
  const [largest] = [...clusters.values()].sort((one, other) => other.reports.length - one.reports.length)
  return largest && largest.reports.length >= MIN_REPORTS ? largest : undefined
}
