import type { OrderView } from '../api/types'
import { entries } from '../outbox/outbox'

/** Return an order's state as it will be once the outbox has been sent. */
export function optimisticState({ order_id: id, state }: OrderView): string {
  const queued = entries.value.filter(entry => entry.path.includes(id) && entry.state !== 'refused')
  if (!['offered', 'signed'].includes(state)) return state
  if (queued.some(({ kind }) => kind === 'complete')) return 'completed'
  return queued.some(({ kind }) => kind === 'sign') ? 'signed' : state
}
