import { computed, onScopeDispose, watch, type Ref } from 'vue'
import { api } from '../../api/client'
import { readPages, REST_OF_LIST_DELAY_MS } from '../../api/listQuery'
import { useCustomQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { Todo, TriageItem, TriagePage } from '../../api/types'
import { decidedVersions, isDismissal, refusals, pendingDecisions } from '../../case/centre/triageDecisions'
import { firstDeadline } from '../../case/cityDeadline'
import { isPast } from '../../time/clock'
import { toParameters, type TableFilters } from '../cases/address'
import { readPlace } from '../inbox/address'
import type { RowSource } from '../inbox/list'
import { t } from './words'

/** A short first page fills the screen quickly. */
const FIRST_PAGE_SIZE = 25
const PAGE_SIZE = 100
/** With fewer undecided reports than this, more are loaded. */
const REFILL_THRESHOLD = 40

export type Reports = ReturnType<typeof useReports>

/** Load the reports to classify, without those just decided on this device. */
export function useReports(filters: Ref<TableFilters>) {
  const searchParameters = computed(() => {
    const { q, category, street, community, grid, since, until } = filters.value
    return toParameters({ q, category, street, community, grid, since, until })
  })
  /** Identifies the current filters; undefined if there are none. */
  const searchKey = computed(() =>
    Object.keys(searchParameters.value).length ? JSON.stringify(searchParameters.value) : undefined,
  )
  const searchKeyByPage = new WeakMap<TriagePage, string>()
  // A report whose decision failed, or which the address names, may lie beyond the short page.
  let limit = refusals.size || readPlace().id ? PAGE_SIZE : FIRST_PAGE_SIZE
  const query = useCustomQuery(() => searchKey.value ?? url('/desks/triage', { order: 'due' }), {
    async ask(key) {
      if (!searchKey.value) return readPages(url('/desks/triage', { order: 'due', limit }))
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
    const result = query.data.value
    return result && searchKeyByPage.get(result) === searchKey.value ? result : null
  })
  const undecided = computed(() => {
    const pendingIds = new Set(
      [...pendingDecisions.values()].filter(each => !isDismissal(each)).map(({ caseId }) => caseId),
    )
    return (page.value?.items ?? []).filter(
      ({ case_id: id, version }) => !pendingIds.has(id) && version > (decidedVersions.get(id) ?? 0),
    )
  })
  const hasMore = (): boolean => !!page.value?.next_cursor && !searchKey.value

  function more(): void {
    if (!hasMore()) return
    limit = page.value!.items.length + PAGE_SIZE
    void query.refresh()
  }

  let refillTimer: ReturnType<typeof setTimeout> | undefined
  watch([undecided, query.data], () => {
    if (refillTimer || undecided.value.length >= REFILL_THRESHOLD || !query.data.value?.next_cursor) return
    refillTimer = setTimeout(() => void query.refresh().finally(() => (refillTimer = undefined)), REST_OF_LIST_DELAY_MS)
  })
  onScopeDispose(() => clearTimeout(refillTimer))
  return { query, page, undecided, searchKey, hasMore, more }
}

function toTodo(report: TriageItem, listed: Todo | undefined): Todo {
  const { case_id: id, number, community, grid, address = null, due_at: dueAt = null, held_by: heldBy = null } = report
  // Only the server's row has the time by which a danger must be confirmed.
  const ownDueAt = (listed?.also?.includes('danger') && listed.due_at) || firstDeadline(report)
  return {
    key: id,
    kind: 'triage',
    also: listed?.also ?? [],
    subject_id: id,
    case_id: id,
    number,
    title: report.excerpt || (report.transcripts?.[0] ? t.byMachine(report.transcripts[0].text) : ''),
    community,
    grid: report.mention?.code ?? grid,
    address,
    since: report.reported_at,
    due_at: ownDueAt,
    case_due_at: dueAt,
    city_due_at: report.city_due_at ?? null,
    late: isPast(ownDueAt),
    danger: !!report.danger,
    certain: !!report.danger && report.certain !== false,
    danger_denied: !!report.danger_denied,
    resembles_danger: !!report.resembles_danger,
    confidential: !!report.confidential,
    held_by: heldBy,
  }
}

/** Choose the report to begin with. A recording may describe a danger, so it precedes the others. */
function chooseFirst(rows: readonly Todo[]): Todo | undefined {
  const reports = rows.filter(row => row.kind === 'triage')
  const free = reports.filter(row => !row.held_by)
  const urgent = free.find(row => row.danger || row.resembles_danger) ?? free.find(row => row.also?.includes('unheard'))
  return reports.find(row => refusals.has(row.key)) ?? urgent ?? free[0] ?? reports[0]
}

/** Supply the inbox's triage rows from these reports, so that each row has its suggestions before it is opened. */
export function asRowSource({ query, page, undecided, searchKey, hasMore, more }: Reports): RowSource {
  /** If the reports cannot be read, the server's rows stand in for them. */
  const hasFailed = (): boolean => !page.value && !!query.error.value
  return {
    kind: 'triage',
    merge(listed) {
      if (hasFailed()) return [...listed]
      const ownKeys = new Set(page.value?.items.map(report => report.case_id))
      const byKey = new Map(listed.map(todo => [todo.key, todo]))
      return [
        ...undecided.value.map(report => toTodo(report, byKey.get(report.case_id))),
        ...listed.filter(todo => todo.kind !== 'triage' && !ownKeys.has(todo.key)),
      ]
    },
    countUnlisted(waiting, listed) {
      if (hasFailed()) return waiting - listed
      const isWhole = page.value && !page.value.next_cursor && !searchKey.value
      return isWhole ? 0 : waiting - (page.value?.items.length ?? 0)
    },
    names: () => query.data.value?.names ?? {},
    isLoading: () => !page.value && !query.error.value,
    hasMore,
    more,
    isPinned: todo => refusals.has(todo.key),
    first: chooseFirst,
  }
}
