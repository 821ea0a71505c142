import { computed, watch, type ComputedRef } from 'vue'
import { callerId } from '../../api/call'
import { useQuery } from '../../api/query'
import type { DeskCounts } from '../../api/types'

let cached: { accountId: ReturnType<typeof callerId>; counts: DeskCounts | null } | undefined

/** Load each desk's number of waiting items. The previous counts are shown meanwhile, so the tabs do not shift. */
export function useDeskCounts(): ComputedRef<DeskCounts | null> {
  const { data } = useQuery(() => '/desks', { canWait: true })
  const previous = cached?.accountId === callerId() ? cached.counts : null
  watch(data, counts => (cached = { accountId: callerId(), counts }))
  return computed(() => data.value ?? previous)
}
