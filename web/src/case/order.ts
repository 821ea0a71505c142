import type { OrderView } from '../api/types'
import { entries } from '../outbox/outbox'

/** Return the state of an order with what has been done on this device and may still be on its way. */
export function stateOnDevice({ order_id: id, state }: OrderView): string {
  const kept = entries.value.filter(entry => entry.path.includes(id) && entry.state !== 'refused')
  if (!['offered', 'signed'].includes(state)) return state
  if (kept.some(({ kind }) => kind === 'complete')) return 'completed'
  return kept.some(({ kind }) => kind === 'sign') ? 'signed' : state
}
