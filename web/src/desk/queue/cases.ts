import type { CasePage } from '../../api/types'
import { dueOf } from '../../case/queue/due'
import { caseTitle } from '../../district/title'
import { formatRelative } from '../../time/format'
import { named } from '../../words/words'
import type { Line } from './queue'

type Case = CasePage['items'][number]

/** Return the cases of a page as the lines of a desk's list. */
export function linesOf(page: CasePage | null, waits: (each: Case) => string = () => ''): Line[] {
  return (page?.items ?? []).map(each => ({
    key: each.case_id,
    title: caseTitle(each.excerpt, each.category),
    note: [named(page?.names, each.grid), formatRelative(Date.parse(each.reported_at))].join(' · '),
    due: dueOf(each.due_at),
    isDanger: each.danger,
    waits: waits(each),
  }))
}
