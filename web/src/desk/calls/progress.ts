import type { CasePage, CaseSummary } from '../../api/types'
import { awaitsRedirect, caseStateLabel } from '../../steps/caseState'
import { isPast } from '../../time/clock'
import { formatDateTime } from '../../time/format'
import { named, words } from '../../words/words'

/** Return what a caller is told: the step, the department and the due time. */
export function describeProgress(
  summary: Pick<CaseSummary, 'state' | 'waits_for' | 'lead' | 'due_at'>,
  names: CasePage['names'],
): string {
  const lead = summary.lead && !awaitsRedirect(summary) && named(names, summary.lead)
  return [
    caseStateLabel(summary),
    lead,
    summary.due_at && words.dueBy(formatDateTime(summary.due_at)),
    isPast(summary.due_at) && words.late,
  ]
    .filter(Boolean)
    .join(' · ')
}
