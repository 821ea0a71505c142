import { computed, watchEffect } from 'vue'
import type { List } from './answers'

type Paging = Pick<List<unknown>, 'hasMore' | 'more' | 'problem' | 'refresh'>

/** Page through several lists as if they were one. */
export const combinePaging = (lists: Paging[]): Paging => ({
  problem: computed(() => lists.find(list => list.problem.value)?.problem.value ?? null),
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
