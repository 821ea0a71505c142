import type { OrderView } from '../api/types'
import { words } from '../words/words'
import { t } from './steering/words'

/** Return the label of an order's state. An order merged into its own department's incident is shown as continuing. */
export const orderStateName = ({ state, ending, draft }: Pick<OrderView, 'state' | 'ending' | 'draft'>): string => {
  if (draft && state === 'signed') return draft.reason ? t.sentBack : t.inReview
  return ending?.continues_under ? t.continues : (words.orderStates[state] ?? '')
}
