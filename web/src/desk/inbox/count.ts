import { computed, onScopeDispose, shallowRef, watch, type ComputedRef } from 'vue'
import { callerId } from '../../api/call'
import { api } from '../../api/client'
import { useCustomQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { TodoCount } from '../../api/types'

export type Total = Pick<TodoCount, 'waiting' | 'late'>

export const sumCounts = (counts: readonly Total[]): Total => ({
  waiting: counts.reduce((sum, each) => sum + each.waiting, 0),
  late: counts.reduce((sum, each) => sum + each.late, 0),
})

/** The latest total. It outlives a page, so that the sidebar does not shift while the next one loads. */
const latest = shallowRef<{ accountId: ReturnType<typeof callerId>; total: Total }>()
let shownLists = 0

function publish(total: Total | null | undefined): void {
  if (total) latest.value = { accountId: callerId(), total }
}

/** While the list is shown, use its total as the sidebar's count. */
export function provideTodoCount(total: () => Total | undefined): void {
  shownLists += 1
  onScopeDispose(() => (shownLists -= 1))
  watch(total, publish, { immediate: true })
}

/** Return how many matters wait for the user, and how many are overdue; undefined until that is known. */
export function useTodoCount(): ComputedRef<Total | undefined> {
  const { data } = useCustomQuery(() => url('/desks/todos', { limit: 0 }), {
    canWait: true,
    ask: async address => (shownLists ? null : sumCounts((await api.get(address)).counts)),
  })
  watch(data, total => shownLists || publish(total))
  return computed(() => (latest.value?.accountId === callerId() ? latest.value?.total : undefined))
}
