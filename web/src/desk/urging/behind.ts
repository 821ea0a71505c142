import type { OrderPage, OrderView } from '../../api/types'
import { unitOf } from '../../case/steering/marks'
import { named } from '../../words/words'

type Part = NonNullable<OrderView['parts']>[number]

export const UNSIGNED = { waiting: 'signature', order: 'due' } as const
export const OVERDUE = { overdue: true, order: 'due' } as const

/** Return the part that is due first: a co-handler can be overdue before the lead. */
export const firstDue = ({ parts = [] }: OrderView): Part | undefined =>
  parts.filter(each => each.due_at).sort((one, other) => Date.parse(one.due_at!) - Date.parse(other.due_at!))[0]

/** Return the orders of some pages, each once: dangers first, then those that nobody has signed. */
export function joined(pages: (OrderPage | null | undefined)[]): OrderView[] {
  const all = new Map(pages.flatMap(page => page?.items ?? []).map(order => [order.order_id, order]))
  return [...all.values()].sort((one, other) => Number(!!other.danger) - Number(!!one.danger))
}

/** Return whom to ring about an order: the name and the duty number. */
export function whomToRing(order: OrderView, names: OrderPage['names'], phones: Record<string, string> = {}): string {
  const department = (order.state !== 'offered' && firstDue(order)?.department) || order.department
  const unit = unitOf(department, order.community)
  return [named(names, unit), phones[unit]].filter(Boolean).join(' ')
}
