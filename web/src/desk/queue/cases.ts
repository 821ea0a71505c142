import type { CasePage } from '../../api/types'
import { describeDue } from '../../case/queue/due'
import { caseTitle } from '../../district/caseTitle'
import { formatRelative } from '../../time/format'
import { certaintyIfDanger } from '../../ui/danger/certainty'
import { named } from '../../words/words'
import type { QueueRow } from './queue'

type Case = CasePage['items'][number]

export function toQueueRows(page: CasePage | null, statusLabel: (item: Case) => string = () => ''): QueueRow[] {
  return (page?.items ?? []).map(item => ({
    key: item.case_id,
    title: caseTitle(item.excerpt, item),
    note: [named(page?.names, item.grid), formatRelative(Date.parse(item.reported_at))].join(' · '),
    due: describeDue(item.due_at),
    certainty: certaintyIfDanger(item),
    status: statusLabel(item),
  }))
}
