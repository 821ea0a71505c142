import { computed, proxyRefs, watch } from 'vue'
import type { TriageItem } from '../../api/types'
import { refusals } from '../../case/centre/triageDecisions'
import { dangersFirst } from '../../ui/danger/certainty'
import type { InboxState } from '../inbox/state'
import { prefetchDetails } from './details'
import type { Reports } from './reports'

const PREFETCH_COUNT = 6

export type Queue = ReturnType<typeof useQueue>

/** The reports among the rows of the dispatcher's list, and which of them is open. */
export function useQueue(inbox: InboxState, { query, page, undecided, searchKey }: Reports) {
  const byId = computed(() => new Map(undecided.value.map(report => [report.case_id, report])))
  const reportsOf = (rows: readonly { key: string }[]): TriageItem[] =>
    rows.flatMap(({ key }) => byId.value.get(key) ?? [])

  /** The open report. It stays open when a colleague decides it, so that a key press never hits another. */
  const currentReport = computed<TriageItem | undefined>(previous => {
    if (inbox.current?.kind !== 'triage') return undefined
    return byId.value.get(inbox.current.key) ?? (previous?.case_id === inbox.current.key ? previous : undefined)
  })

  /** Open a report. After the last one, open nothing: a key meant for a report would act on another kind of to-do. */
  function open(id: string | undefined): void {
    if (!id) return inbox.pause()
    if (!inbox.list.rows.some(row => row.key === id)) inbox.chip = 'all'
    inbox.open(id)
  }

  /** Choose the report to open next. Prefer one whose decision failed, then one that no colleague has open. */
  function nextReportId(excludedIds: string[] = []): string | undefined {
    const reports = reportsOf(inbox.upcoming()).filter(report => !excludedIds.includes(report.case_id))
    const free = reports.filter(report => !report.held_by)
    // A more certain danger may have arrived above the open row.
    if (free[0]?.danger) free.sort(dangersFirst)
    const next = reports.find(report => refusals.has(report.case_id)) ?? free[0]
    return (next ?? reports[0])?.case_id
  }

  const ticked = computed(() => reportsOf(inbox.ticks.todos))
  watch(
    searchKey,
    () => {
      inbox.ticks.keys.clear()
      inbox.open(undefined)
    },
    { flush: 'sync' },
  )
  watch([currentReport, byId], () => prefetchDetails(reportsOf(inbox.upcoming()).slice(0, PREFETCH_COUNT)))
  // Only a report's pane has the buttons that act on ticked reports.
  watch(
    () => ticked.value.length,
    (count, previousCount) => count > previousCount && !currentReport.value && open(ticked.value[0]!.case_id),
  )

  return proxyRefs({
    page,
    loadedAt: query.at,
    names: computed(() => query.data.value?.names ?? {}),
    isFiltered: computed(() => !!searchKey.value),
    reports: undecided,
    ticked,
    currentReport,
    isCurrentGone: computed(() => !!currentReport.value && !byId.value.has(currentReport.value.case_id)),
    open,
    nextReportId,
  })
}
