import type { OrderView } from '../../api/types'
import type { Names } from '../names'
import { t } from './words'

/** A redirect in words. `next` is the new order of a department that has got the case back. */
export interface Redirect {
  title: string
  reason?: string | undefined
  next?: string
}

const redirectsOf = (order?: OrderView) => order?.history?.filter(({ step }) => step === 'redirect') ?? []
const reasonOf = (order?: OrderView) => redirectsOf(order).find(({ detail }) => detail.text)?.detail.text

/** Return where an ended order has gone, or what the dispatcher said with an open one; null if there is nothing to tell. */
export function redirectOf(order: OrderView, orders: OrderView[], names: Names): Redirect | null {
  const onward = redirectsOf(order).find(({ detail }) => detail.to)
  if (!onward) {
    const reason = ['offered', 'signed', 'suspended'].includes(order.state) && reasonOf(order)
    return reason ? { title: t.centreSays, reason } : null
  }
  const { to, next } = onward.detail
  if (!next) return { title: t.wentTo(names.department(to!, onward.at)) }
  return { title: t.cameBack, reason: reasonOf(orders.find(each => each.order_id === next)), next }
}
