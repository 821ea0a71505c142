import type { CasePage, CaseSummary } from '../../api/types'
import { awaitsRedirect, stateInList } from '../../steps/caseState'
import { isPast } from '../../time/clock'
import { formatDateTime } from '../../time/format'
import { named, words } from '../../words/words'

/** Return what a caller is told: the step, the department and the due time. */
export function standingOf(
  each: Pick<CaseSummary, 'state' | 'waits_for' | 'lead' | 'due_at'>,
  names: CasePage['names'],
): string {
  const lead = each.lead && !awaitsRedirect(each) && named(names, each.lead)
  return [
    stateInList(each),
    lead,
    each.due_at && words.dueBy(formatDateTime(each.due_at)),
    isPast(each.due_at) && words.late,
  ]
    .filter(Boolean)
    .join(' · ')
}
