import type { OrderPage, OrderView } from '../../api/types'
import { dutyUnitCode } from '../../case/steering/marks'
import { dangersFirst } from '../../ui/danger/certainty'
import { named } from '../../words/words'

/** One department's share of an order. */
type Part = NonNullable<OrderView['parts']>[number]

// Filters for `/orders`: not signed in time, and not completed in time. `order` is the sort order.
export const UNSIGNED = { waiting: 'signature', order: 'due' } as const
export const OVERDUE = { overdue: true, order: 'due' } as const

/** Return the part that is due first: a co-handler can be overdue before the lead. */
export const earliestDuePart = ({ parts = [] }: OrderView): Part | undefined =>
  parts.filter(part => part.due_at).sort((a, b) => Date.parse(a.due_at!) - Date.parse(b.due_at!))[0]

/** Merge pages of orders without duplicates. Dangers come first; otherwise the order is kept. */
export function mergeOrderPages(pages: (OrderPage | null | undefined)[]): OrderView[] {
  const all = new Map(pages.flatMap(page => page?.items ?? []).map(order => [order.order_id, order]))
  return [...all.values()].sort(dangersFirst)
}

/** Return the name and duty phone of the unit to call about an order. */
export function dutyContact(order: OrderView, names: OrderPage['names'], phones: Record<string, string> = {}): string {
  const department = (order.state !== 'offered' && earliestDuePart(order)?.department) || order.department
  const unit = dutyUnitCode(department, order.community)
  return [named(names, unit), phones[unit]].filter(Boolean).join(' ')
}
