import { computed, onScopeDispose, proxyRefs, shallowRef, watch, type Ref } from 'vue'
import { api } from '../../api/client'
import { useCustomQuery, REST_OF_LIST_DELAY_MS } from '../../api/query'
import { url } from '../../api/routes'
import type { TriagePage } from '../../api/types'
import { decidedVersions, refusals, pendingDecisions } from '../../case/centre/triageDecisions'
import { dangersFirst } from '../../ui/danger/certainty'
import { toParameters, type TableFilters } from '../cases/address'
import { prefetchDetails } from './details'
import { buildRows, type QueueRow } from './rows'
import { useTasks } from './tasks'

/** A short first page fills the screen quickly. */
const FIRST_PAGE_SIZE = 25
const PAGE_SIZE = 100
/** With fewer undecided reports than this, more are loaded. */
const REFILL_THRESHOLD = 40
const PREFETCH_COUNT = 6

/** Load the reports to classify, without those just decided on this device. */
function useReports(filters: Ref<TableFilters>) {
  const searchParameters = computed(() => {
    const { q, category, street, community, grid, since, until } = filters.value
    return toParameters({ q, category, street, community, grid, since, until })
  })
  /** Identifies the current filters; undefined if there are none. */
  const searchKey = computed(() =>
    Object.keys(searchParameters.value).length ? JSON.stringify(searchParameters.value) : undefined,
  )
  const searchKeyByPage = new WeakMap<TriagePage, string>()
  // A report whose decision failed may lie beyond the short page.
  let limit = refusals.size ? PAGE_SIZE : FIRST_PAGE_SIZE
  const reportsQuery = useCustomQuery(() => searchKey.value ?? url('/desks/triage', { order: 'due' }), {
    // Search words may name somebody, so filtered results are not stored.
    isPrivate: () => !!searchKey.value,
    async ask(key) {
      if (!searchKey.value) return api.get(url('/desks/triage', { order: 'due', limit }))
      const result = await api.post('/desks/triage/search', {
        ...searchParameters.value,
        order: 'due',
        limit: PAGE_SIZE,
      })
      searchKeyByPage.set(result, key)
      return result
    },
  })
  // Only the first request is short.
  limit = PAGE_SIZE

  /** Null while new filters are loading, so that no shortcut acts on the old results. */
  const page = computed(() => {
    const result = reportsQuery.data.value
    return result && searchKeyByPage.get(result) === searchKey.value ? result : null
  })
  const undecided = computed(() => {
    const pendingIds = new Set([...pendingDecisions.values()].map(({ caseId }) => caseId))
    return (page.value?.items ?? []).filter(
      ({ case_id: id, version }) => !pendingIds.has(id) && version > (decidedVersions.get(id) ?? 0),
    )
  })

  let refillTimer: ReturnType<typeof setTimeout> | undefined
  watch([undecided, reportsQuery.data], () => {
    if (refillTimer || undecided.value.length >= REFILL_THRESHOLD || !reportsQuery.data.value?.next_cursor) return
    refillTimer = setTimeout(
      () => void reportsQuery.refresh().finally(() => (refillTimer = undefined)),
      REST_OF_LIST_DELAY_MS,
    )
  })
  onScopeDispose(() => clearTimeout(refillTimer))
  return { reportsQuery, page, undecided, searchKey }
}

export type Queue = ReturnType<typeof useQueue>

/** The dispatcher's queue, and which of its rows is open. */
export function useQueue(filters: Ref<TableFilters>) {
  const { reportsQuery, page, undecided, searchKey } = useReports(filters)
  const tasks = useTasks()
  const rows = computed(() => {
    // A filter hides the tasks, except those that may concern a danger.
    const visibleTasks = tasks.value.filter(task => !searchKey.value || task.danger || task.kind === 'unheard')
    return buildRows(undecided.value, visibleTasks, id => refusals.has(id))
  })
  /** The open row. It stays open when a colleague handles it, so that a key press never hits a different case. */
  const currentRow = shallowRef<QueueRow>()
  /** The open row's last known position. */
  let currentIndex = 0
  const findIndex = (key: string | undefined): number => rows.value.findIndex(row => row.key === key)
  const isCurrentGone = computed(() => !!currentRow.value && findIndex(currentRow.value.key) < 0)

  /** List all reports, starting at the open row and wrapping around. */
  const upcomingReports = () =>
    [...rows.value.slice(currentIndex), ...rows.value.slice(0, currentIndex)].flatMap(row => row.report ?? [])

  function open(key: string | undefined): void {
    const index = findIndex(key)
    currentRow.value = rows.value[index]
    currentIndex = Math.max(0, index)
    prefetchDetails(upcomingReports().slice(0, PREFETCH_COUNT))
  }

  function move(direction: 1 | -1): void {
    const isNextAtSameIndex = direction > 0 && (isCurrentGone.value || !currentRow.value)
    const index = isNextAtSameIndex ? currentIndex : currentIndex + direction
    open(rows.value[Math.min(Math.max(0, index), rows.value.length - 1)]?.key)
  }

  /** Choose the report to open next. Prefer one whose decision failed, then one that no colleague has open. */
  function nextReportId(excludedIds: string[] = []): string | undefined {
    const reports = upcomingReports().filter(report => !excludedIds.includes(report.case_id))
    const free = reports.filter(report => !report.held_by)
    // A more certain danger may have arrived above the open row.
    if (free[0]?.danger) free.sort(dangersFirst)
    const next = reports.find(report => refusals.has(report.case_id)) ?? free[0]
    return (next ?? reports[0])?.case_id
  }

  watch(searchKey, () => open(undefined), { flush: 'sync' })
  watch(rows, () => {
    if (!isCurrentGone.value) open(currentRow.value?.key ?? nextReportId())
  })

  return proxyRefs({
    page,
    loadedAt: reportsQuery.at,
    error: reportsQuery.error,
    names: computed(() => reportsQuery.data.value?.names ?? {}),
    isFiltered: computed(() => !!searchKey.value),
    rows,
    reports: computed(() => rows.value.flatMap(row => row.report ?? [])),
    currentRow,
    currentReport: computed(() => currentRow.value?.report),
    isCurrentGone,
    open,
    move,
    nextReportId,
  })
}
