import type { CaseView, DeadlineView, OrderView, TimelineEntry } from '../api/types'

/** Which of the six steps a state belongs to. */
const STEP_OF: Record<string, number> = {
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
/** The states in which departments are at work. */
const WITH_DEPARTMENTS = ['classified', 'in_progress', 'suspended']

/** When each of the six steps was last entered, and by whom. What lies ahead has nothing. */
export function courseOf(entries: TimelineEntry[], step: number): (TimelineEntry | undefined)[] {
  const entered = new Map<number, TimelineEntry>()
  let before = 0
  for (const entry of entries) {
    const at = STEP_OF[entry.state] ?? before
    // A case that is sent back to a department keeps its classification.
    const isSentBack = entry.state === 'classified' && before > at && entered.has(at)
    if (at !== before && !isSentBack) entered.set(at, entry)
    before = at
  }
  return [1, 2, 3, 4, 5, 6].map(each => (each <= step ? entered.get(each) : undefined))
}

/** Return whether a danger waits for the dispatcher, who has minutes and not the usual time for classifying. */
export const isAlarm = (about: CaseView | OrderView): boolean =>
  !!about.danger && about.state === 'reported' && !('danger_denied' in about && about.danger_denied)

export interface Span {
  since: number
  due: number
  /** Why it is due then: a reason of the ledger, or the state whose limit it is. */
  reason: string
}

/** Return from when to when the clock of the state at hand runs; null where none does. */
export function spanOf(view: CaseView, entries: TimelineEntry[], ledger: DeadlineView[]): Span | null {
  if (!view.due_at || isAlarm(view)) return null
  const entered = entries
    .filter((entry, index) => entry.state === view.state && entries[index - 1]?.state !== view.state)
    .pop()
  const granted = ledger.filter(({ party }) => party === view.lead).pop()
  const reason = WITH_DEPARTMENTS.includes(view.state) && !view.waits_for ? (granted?.reason ?? 'initial') : view.state
  return { since: Date.parse(entered?.at ?? view.reported_at), due: Date.parse(view.due_at), reason }
}

/** Return from when to when the clock of a department's own part runs; null where it does not. */
export function spanOfOrder(order: OrderView, ledger: DeadlineView[]): Span | null {
  if (!order.due_at) return null
  const due = Date.parse(order.due_at)
  const granted = ledger.filter(each => each.order_id === order.order_id && Date.parse(each.due_at) === due).pop()
  return { since: Date.parse(order.offered_at), due, reason: granted?.reason ?? 'initial' }
}

/** A longer report would push the buttons off the screen: its first sentence is the heading, and all of it follows. */
export const LONGEST_HEADING = 120
const LONGEST_TITLE = 48

/** Return the first sentence of a report, if it is short enough for a heading. */
export function titleOf(text: string): string {
  const first = /^[^。！？!?\n]+[。！？!?]?/.exec(text.trim())?.[0] ?? text
  return first.length > LONGEST_TITLE ? `${first.slice(0, LONGEST_TITLE)}…` : first
}
