import { computed, watch, type ComputedRef } from 'vue'
import { read } from '../../api/answers'
import { callerId } from '../../api/call'
import type { DeskCounts } from '../../api/types'

let last: { of: ReturnType<typeof callerId>; counts: DeskCounts | null } | undefined

/** How much waits at each desk. The counts of the page before stand until this page's have come, so the tabs keep their places. */
export function readCounts(): ComputedRef<DeskCounts | null> {
  const { answer } = read(() => '/desks', { canWait: true })
  const before = last?.of === callerId() ? last.counts : null
  watch(answer, counts => (last = { of: callerId(), counts }))
  return computed(() => answer.value ?? before)
}
