import type { CaseView, DeadlineView, OrderView, TimelineEntry } from '../api/types'

const STAGE_BY_STATE: Record<string, number> = {
  reported: 1,
  awaiting_reporter: 1,
  classified: 2,
  in_progress: 3,
  suspended: 3,
  answered: 4,
  checked: 4,
  awaiting_conference: 4,
  closed: 5,
  archived: 6,
}
const DEPARTMENT_STATES = ['classified', 'in_progress', 'suspended']

/** Return the timeline entry that last started each of the six stages. Future stages are undefined. */
export function stageEntries(entries: TimelineEntry[], currentStage: number): (TimelineEntry | undefined)[] {
  const entered = new Map<number, TimelineEntry>()
  let previousStage = 0
  for (const entry of entries) {
    const stage = STAGE_BY_STATE[entry.state] ?? previousStage
    // A case that is sent back to a department keeps its classification.
    const isSentBack = entry.state === 'classified' && previousStage > stage && entered.has(stage)
    if (stage !== previousStage && !isSentBack) entered.set(stage, entry)
    previousStage = stage
  }
  return [1, 2, 3, 4, 5, 6].map(stage => (stage <= currentStage ? entered.get(stage) : undefined))
}

/** Return whether this is an unconfirmed danger, which the dispatcher must handle within minutes. */
export const awaitsDangerDecision = (subject: CaseView | OrderView): boolean =>
  !!subject.danger && subject.state === 'reported' && !('danger_denied' in subject && subject.danger_denied)

/** The time allowed for a state or an order. `since` and `due` are epoch milliseconds. */
export interface DeadlineSpan {
  since: number
  due: number
  /** A reason from the deadline ledger, or the state whose time limit applies. */
  reason: string
}

/** Return the start and deadline of a case's current state, or null if it has no deadline. */
export function caseDeadline(view: CaseView, entries: TimelineEntry[], ledger: DeadlineView[]): DeadlineSpan | null {
  if (!view.due_at || awaitsDangerDecision(view)) return null
  const entered = entries
    .filter((entry, index) => entry.state === view.state && entries[index - 1]?.state !== view.state)
    .pop()
  const latestDeadline = ledger.filter(({ party }) => party === view.lead).pop()
  const reason =
    DEPARTMENT_STATES.includes(view.state) && !view.waits_for ? (latestDeadline?.reason ?? 'initial') : view.state
  return { since: Date.parse(entered?.at ?? view.reported_at), due: Date.parse(view.due_at), reason }
}

/** Return the start and deadline of a department's order, or null if it has no deadline. */
export function orderDeadline(order: OrderView, ledger: DeadlineView[]): DeadlineSpan | null {
  if (!order.due_at) return null
  const due = Date.parse(order.due_at)
  const latestDeadline = ledger
    .filter(deadline => deadline.order_id === order.order_id && Date.parse(deadline.due_at) === due)
    .pop()
  return { since: Date.parse(order.offered_at), due, reason: latestDeadline?.reason ?? 'initial' }
}

/** A longer report would push the buttons off the screen, so only its first sentence becomes the heading. */
export const MAX_HEADING_LENGTH = 120
const MAX_TITLE_LENGTH = 48

/** Return a report's first sentence, truncated to fit a heading. */
export function firstSentence(text: string): string {
  const first = /^[^。！？!?\n]+[。！？!?]?/.exec(text.trim())?.[0] ?? text
  return first.length > MAX_TITLE_LENGTH ? `${first.slice(0, MAX_TITLE_LENGTH)}…` : first
}
