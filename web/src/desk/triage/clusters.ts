import type { TriageItem } from '../../api/types'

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
const WITHIN_MS = 86_400_000

function likelyCategory({ category, suggestions }: ReportSummary): string | null {
  const [likeliest] = suggestions ?? []
  return category ?? (likeliest && likeliest.share >= MIN_CONFIDENCE ? likeliest.category : null)
}

/** Return the largest crowd among the reports of the last day, if there is one. Confidential ones join none. */
export function findLargestCluster<Report extends ReportSummary>(waiting: readonly Report[], now: number): Cluster<Report> | undefined {
  const crowds = new Map<string, Cluster<Report>>()
  for (const each of waiting) {
    const category = likelyCategory(each)
    if (!category || each.confidential || now - Date.parse(each.reported_at) > WITHIN_MS) continue
    const key = `${each.community} ${category}`
    if (!crowds.has(key)) crowds.set(key, { community: each.community, category, reports: [] })
    crowds.get(key)!.reports.push(each)
  }
  const [largest] = [...crowds.values()].sort((one, other) => other.reports.length - one.reports.length)
  return largest && largest.reports.length >= MIN_REPORTS ? largest : undefined
}
