import { computed, watchEffect } from 'vue'
import type { ListQuery } from './listQuery'

type Paging = Pick<ListQuery<unknown>, 'hasMore' | 'more' | 'error' | 'refresh'>

/** Page through several lists as if they were one. */
export const combinePaging = (lists: Paging[]): Paging => ({
  error: computed(() => lists.find(list => list.error.value)?.error.value ?? null),
  async refresh() {
    await Promise.all(lists.map(list => list.refresh()))
  },
  hasMore: () => lists.some(list => list.hasMore()),
  more: () => lists.filter(list => list.hasMore()).forEach(list => list.more()),
})

export function loadMoreWhile(list: Paging, condition: () => boolean): void {
  watchEffect(() => {
    if (condition() && list.hasMore()) list.more()
  })
}
