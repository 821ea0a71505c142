import { watchEffect } from 'vue'
import type { List } from '../../api/answers'

type Paging = Pick<List<unknown>, 'hasMore' | 'more'>

/** Page through several lists as if they were one. */
export const combinePaging = (lists: Paging[]): Paging => ({
  hasMore: () => lists.some(list => list.hasMore()),
  more: () => lists.filter(list => list.hasMore()).forEach(list => list.more()),
})

export function loadMoreWhile(list: Paging, condition: () => boolean): void {
  watchEffect(() => {
    if (condition() && list.hasMore()) list.more()
  })
}
