import type { Todo } from '../../api/types'
import { t } from './words'

type Clock = keyof typeof t.clocks

/** The due time that a row shows. `clock` is set if this is not the deadline that the overdue figures use. */
export interface Due {
  at: string
  isLate: boolean
  clock?: Clock | undefined
}

function clockOf({ kind, also, due_at: own, case_due_at: ofCase, city_due_at: ofCity }: Todo): Clock | undefined {
  if (own && ofCase && Date.parse(own) === Date.parse(ofCase)) return undefined
  if (own && ofCity && Date.parse(own) === Date.parse(ofCity) && !kind.startsWith('ticket')) return 'city'
  if (kind in t.clocks) return kind as Clock
  return kind === 'triage' && also?.includes('danger') ? 'danger' : undefined
}

/** Return the case's limit once that has passed, or else the row's own time. */
export function findDue(todo: Todo, now: number): Due | undefined {
  const { due_at: own, case_due_at: ofCase } = todo
  if (ofCase && Date.parse(ofCase) < now) return { at: ofCase, isLate: true }
  return own ? { at: own, isLate: todo.late || Date.parse(own) < now, clock: clockOf(todo) } : undefined
}
