import { computed, inject, type ComputedRef, type InjectionKey } from 'vue'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import type { DeadlineView, EvidenceFile, OrderView, Timeline, TimelineEntry } from '../api/types'

/** A case's timeline, orders, files and deadlines, as far as the user may see them. */
export interface CaseRecord {
  entries: ComputedRef<TimelineEntry[]>
  orders: ComputedRef<OrderView[]>
  files: ComputedRef<EvidenceFile[]>
  /** Every deadline that was set for the case's orders. */
  ledger: ComputedRef<DeadlineView[]>
}

/** Returns a case's files as a list has prefetched them. They are shown until the case's own request returns. */
export const PREFETCHED_FILES: InjectionKey<(caseId: string) => EvidenceFile[] | undefined> = Symbol()

/** Return a timeline's entries, with the text of each conference resolution filled in. */
export const entriesWithResolutions = ({ entries, resolutions = {} }: Timeline): TimelineEntry[] =>
  entries.map(entry => {
    const text = resolutions[entry.detail.resolution_id ?? '']
    return text ? { ...entry, detail: { ...entry.detail, text } } : entry
  })

/** Load a case's record. A department keeps its order and files after a redirect. A sandbox order has no case. */
export function useCaseRecord(caseId: string, ownOrder: () => OrderView | undefined, withLedger: boolean): CaseRecord {
  const params = { case_id: caseId }
  const order = ownOrder()
  const findPrefetched = inject(PREFETCHED_FILES, undefined)
  const hasCase = !order?.sandbox
  const timeline = hasCase ? useQuery(() => url('/cases/{case_id}/timeline', params)).data : null
  const orders = hasCase ? useQuery(() => url('/cases/{case_id}/orders', params)).data : null
  const ledger = hasCase && withLedger ? useQuery(() => url('/cases/{case_id}/deadlines', params)).data : null
  const files = order
    ? useQuery(() => url('/department/orders/{order_id}/evidence', { order_id: order.order_id })).data
    : useQuery(() => url('/cases/{case_id}/evidence', params)).data
  return {
    entries: computed(() => (timeline?.value ? entriesWithResolutions(timeline.value) : [])),
    orders: computed(() => {
      const others = (orders?.value?.items ?? []).filter(each => each.order_id !== order?.order_id)
      return order ? [ownOrder()!, ...others] : others
    }),
    files: computed(() => files.value?.items ?? findPrefetched?.(caseId) ?? []),
    ledger: computed(() => ledger?.value?.items ?? []),
  }
}
