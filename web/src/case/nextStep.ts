import type { CaseView, OrderView } from '../api/types'
import { decisiveOf, type Line } from './story'
import { t } from './words'

function forDepartment(view: CaseView, { state, cycle, parts = [] }: OrderView): string {
  if (cycle !== view.cycle) return ''
  // The case hears of a completion a moment after the order.
  if (state === 'completed' && ['classified', 'in_progress', 'answered'].includes(view.state)) return t.next.check
  if (state === 'completed') return view.state === 'checked' ? t.next.visit : ''
  // A co-handler is told of its own part alone.
  const isPartDone = parts.length > 0 && parts.every(each => each.part !== 'lead' && each.state === 'done')
  return isPartDone && ['signed', 'suspended'].includes(state) ? t.next.lead : ''
}

function forReporter({ state }: CaseView, lines: Line[]): string {
  if (!['record_dissatisfied', 'reopen'].includes(decisiveOf(lines, state)?.step ?? '')) return ''
  return state === 'awaiting_conference' ? t.next.conference : t.next.rework
}

/** Return the confirmation that a department's result or a reporter's complaint has arrived, with what follows; or ''. */
export function nextStepOf(view: CaseView, order: OrderView | undefined, lines: Line[]): string {
  if (order) return forDepartment(view, order)
  return view.mine ? forReporter(view, lines) : ''
}
