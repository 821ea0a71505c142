import type { OrderPage, OrderView } from '../../api/types'
import { dutyUnitCode } from '../../case/steering/dutyUnit'
import { named } from '../../words/words'

/** One department's share of an order. */
type Part = NonNullable<OrderView['parts']>[number]

/** Return the part that is due first: a co-handler can be overdue before the lead. */
export const earliestDuePart = ({ parts = [] }: OrderView): Part | undefined =>
  parts.filter(part => part.due_at).sort((a, b) => Date.parse(a.due_at!) - Date.parse(b.due_at!))[0]

/** Return the name and duty phone of the unit to call about an order. */
export function dutyContact(order: OrderView, names: OrderPage['names'], phones: Record<string, string> = {}): string {
  const department = (order.state !== 'offered' && earliestDuePart(order)?.department) || order.department
  const unit = dutyUnitCode(department, order.community)
  return [named(names, unit), phones[unit]].filter(Boolean).join(' ')
}
