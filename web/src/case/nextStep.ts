import type { CaseView, OrderView } from '../api/types'
import { findExplainingEvent, type TimelineLine } from './timeline'
import { t } from './words'

function departmentMessage(view: CaseView, { state, cycle, parts = [] }: OrderView): string {
  if (cycle !== view.cycle) return ''
  // The case's state lags slightly behind the order's.
  if (state === 'completed' && ['classified', 'in_progress', 'answered'].includes(view.state)) return t.next.check
  if (state === 'completed') return view.state === 'checked' ? t.next.visit : ''
  // The server sends a co-handler only its own part.
  const isPartDone = parts.length > 0 && parts.every(part => part.part !== 'lead' && part.state === 'done')
  return isPartDone && ['signed', 'suspended'].includes(state) ? t.next.lead : ''
}

function reporterMessage({ state }: CaseView, lines: TimelineLine[]): string {
  const isSentBackByReporter = ['record_dissatisfied', 'reopen'].includes(findExplainingEvent(lines, state)?.step ?? '')
  if (!isSentBackByReporter) return ''
  return state === 'awaiting_conference' ? t.next.conference : t.next.rework
}

/** Return a message about what happens next after a department's result or a reporter's objection, or ''. */
export function nextStepMessage(view: CaseView, order: OrderView | undefined, lines: TimelineLine[]): string {
  if (order) return departmentMessage(view, order)
  return view.mine ? reporterMessage(view, lines) : ''
}
