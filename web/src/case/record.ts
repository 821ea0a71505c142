import { computed, type ComputedRef } from 'vue'
import { read } from '../api/answers'
import { url } from '../api/routes'
import type { DeadlineView, EvidenceFile, OrderView, Timeline, TimelineEntry } from '../api/types'

/** What is on record about a case, as far as its reader may see it. */
export interface CaseRecord {
  entries: ComputedRef<TimelineEntry[]>
  orders: ComputedRef<OrderView[]>
  files: ComputedRef<EvidenceFile[]>
  ledger: ComputedRef<DeadlineView[]>
}

/** Return the entries of a timeline, with the words of the joint conference. */
export const entriesOf = ({ entries, resolutions = {} }: Timeline): TimelineEntry[] =>
  entries.map(entry => {
    const text = resolutions[entry.detail.resolution_id ?? '']
    return text ? { ...entry, detail: { ...entry.detail, text } } : entry
  })

/** Read a case's record. A department keeps its own order and files when the case goes to another; a drill has no case. */
export function useRecord(caseId: string, own: () => OrderView | undefined, withLedger: boolean): CaseRecord {
  const of = { case_id: caseId }
  const order = own()
  const hasCase = !order?.sandbox
  const timeline = hasCase ? read(() => url('/cases/{case_id}/timeline', of)).answer : null
  const orders = hasCase ? read(() => url('/cases/{case_id}/orders', of)).answer : null
  const ledger = hasCase && withLedger ? read(() => url('/cases/{case_id}/deadlines', of)).answer : null
  const files = order
    ? read(() => url('/department/orders/{order_id}/evidence', { order_id: order.order_id })).answer
    : read(() => url('/cases/{case_id}/evidence', of)).answer
  return {
    entries: computed(() => (timeline?.value ? entriesOf(timeline.value) : [])),
    orders: computed(() => {
      const others = (orders?.value?.items ?? []).filter(each => each.order_id !== order?.order_id)
      return order ? [own()!, ...others] : others
    }),
    files: computed(() => files.value?.items ?? []),
    ledger: computed(() => ledger?.value?.items ?? []),
  }
}
