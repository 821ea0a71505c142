import type { OrderView } from '../../api/types'

/** Return whether a returned order suggests a department that has returned the case itself. */
export const suggestsEarlierReturner = (order: OrderView, earlierReturns: OrderView[] = []): boolean =>
  earlierReturns.some(({ department }) => department === order.ending?.suggested)
