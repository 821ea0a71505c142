import type { TriageItem } from '../../api/types'

type Waiting = Pick<TriageItem, 'category' | 'community' | 'confidential' | 'reported_at' | 'suggestions'>

/** Reports of one community that seem to be of one category. */
export interface Crowd<Report> {
  community: string
  category: string
  reports: Report[]
}

const LEAST_REPORTS = 5
/** A suggestion below this is a guess. */
const LEAST_SHARE = 0.2
const WITHIN_MS = 86_400_000

function categoryOf({ category, suggestions }: Waiting): string | null {
  const [likeliest] = suggestions ?? []
  return category ?? (likeliest && likeliest.share >= LEAST_SHARE ? likeliest.category : null)
}

/** Return the largest crowd among the reports of the last day, if there is one. Confidential ones join none. */
export function crowdOf<Report extends Waiting>(waiting: readonly Report[], now: number): Crowd<Report> | undefined {
  const crowds = new Map<string, Crowd<Report>>()
  for (const each of waiting) {
    const category = categoryOf(each)
    if (!category || each.confidential || now - Date.parse(each.reported_at) > WITHIN_MS) continue
    const key = `${each.community} ${category}`
    if (!crowds.has(key)) crowds.set(key, { community: each.community, category, reports: [] })
    crowds.get(key)!.reports.push(each)
  }
  const [largest] = [...crowds.values()].sort((one, other) => other.reports.length - one.reports.length)
  return largest && largest.reports.length >= LEAST_REPORTS ? largest : undefined
}
