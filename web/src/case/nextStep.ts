import type { CaseView, OrderView } from '../api/types'
import { stepWordsOf } from '../district/procedures/steps/words'
import { findExplainingEvent, type TimelineLine } from './timeline'
import { t } from './words'

const sentence = (view: CaseView, key: keyof typeof t.next): string => stepWordsOf(view)?.next[key] ?? t.next[key]

function departmentMessage(view: CaseView, { state, cycle, parts = [] }: OrderView): string {
  if (cycle !== view.cycle) return ''
  // The case's state lags slightly behind the order's.
  if (state === 'completed' && ['classified', 'in_progress', 'answered'].includes(view.state))
    return sentence(view, 'check')
  if (state === 'completed') return view.state === 'checked' ? sentence(view, 'visit') : ''
  // The server sends a co-handler only its own part.
  const isPartDone = parts.length > 0 && parts.every(part => part.part !== 'lead' && part.state === 'done')
  return isPartDone && ['signed', 'suspended'].includes(state) ? t.next.lead : ''
}

function reporterMessage(view: CaseView, lines: TimelineLine[]): string {
  const { state } = view
  const isSentBackByReporter = ['record_dissatisfied', 'reopen'].includes(findExplainingEvent(lines, state)?.step ?? '')
  if (!isSentBackByReporter) return ''
  return state === 'awaiting_conference' ? t.next.conference : sentence(view, 'rework')
}

/** Return a message about what happens next after a department's result or a reporter's objection, or ''. */
export function nextStepMessage(view: CaseView, order: OrderView | undefined, lines: TimelineLine[]): string {
  if (order) return departmentMessage(view, order)
  return view.mine ? reporterMessage(view, lines) : ''
}
