import { computed, proxyRefs, ref, watch, type Ref } from 'vue'
import { readPages } from '../../api/listQuery'
import { useCustomQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { Todo, TodoKind, TodoPage } from '../../api/types'
import { MINUTE_MS, useNow } from '../../time/clock'
import type { ChosenChip } from './address'
import { sumCounts } from './count'
import { ALL_KINDS, KINDS, kindsOf } from './kinds'
import { byUrgency, groupRows, isLate } from './rows'
import { t } from './words'

export const PAGE_SIZE = 50
const TICK_MS = 15_000
const MAX_AGE_MS = MINUTE_MS

/** Supplies the rows of one kind in place of the server's list, because its pane needs more than a to-do holds. */
export interface RowSource {
  kind: TodoKind
  /** Return the server's rows, with those of this kind replaced by the source's own. */
  merge: (listed: readonly Todo[]) => Todo[]
  /** Return how many to-dos are not loaded, given the server's total `waiting` and the number `listed` in its page. */
  countUnlisted: (waiting: number, listed: number) => number
  names: () => TodoPage['names']
  isLoading: () => boolean
  hasMore: () => boolean
  more: () => void
  /** Return whether a row stands first in its group. */
  isPinned: (todo: Todo) => boolean
  /** Choose the row that opens first. */
  first: (rows: readonly Todo[]) => Todo | undefined
}

/** The rows of the chosen chip, and the counts of all. */
export function useList(chip: Ref<ChosenChip>, limit: Ref<number>, source?: RowSource) {
  /** A short list is loaded whole and filtered here, so that a chip answers at once. */
  const isLong = ref(false)
  const address = computed(() => {
    const kind = chip.value !== 'all' && isLong.value ? kindsOf(chip.value).join() : undefined
    return url('/desks/todos', { kind, limit: limit.value })
  })
  const query = useCustomQuery(() => address.value, {
    async ask(asked) {
      const answer = await readPages(asked)
      isLong.value = sumCounts(answer.counts).waiting > PAGE_SIZE
      return { ...answer, asked }
    },
  })
  const page = query.data
  const now = useNow(TICK_MS)
  // Poll too, because the server sends no event when a deadline passes or a service comes back.
  watch(now, () => {
    const isIncomplete = !!query.error.value || !!page.value?.missing.length
    if (!document.hidden && (isIncomplete || Date.now() - query.at.value > MAX_AGE_MS)) void query.refresh()
  })

  /** A newer server may know kinds that this client cannot show. */
  const listed = computed(() => page.value?.items.filter(todo => todo.kind in KINDS) ?? [])
  const allRows = computed(() => {
    const sorted = (source?.merge(listed.value) ?? [...listed.value]).sort(byUrgency)
    if (!source || !sorted.some(source.isPinned)) return sorted
    const pinnedFirst = (one: Todo, other: Todo) => Number(source.isPinned(other)) - Number(source.isPinned(one))
    return groupRows(sorted, now.value).flatMap(group => group.rows.sort(pinnedFirst))
  })
  const rows = computed(() => allRows.value.filter(row => [KINDS[row.kind].chip, 'all'].includes(chip.value)))

  /** Count the rows of a kind, and those that are not loaded. */
  function countKind(kind: TodoKind) {
    const ofKind = (todos: readonly Todo[]) => todos.filter(todo => todo.kind === kind)
    const { waiting = 0, late = 0 } = page.value?.counts.find(each => each.kind === kind) ?? {}
    const [shown, loaded] = [ofKind(allRows.value), ofKind(listed.value)]
    const unlisted = Math.max(
      0,
      kind === source?.kind ? source.countUnlisted(waiting, loaded.length) : waiting - loaded.length,
    )
    const shownLate = shown.filter(row => isLate(row, now.value)).length
    const unlistedLate = Math.min(unlisted, Math.max(0, late - shownLate))
    return { chip: KINDS[kind].chip, waiting: shown.length + unlisted, late: shownLate + unlistedLate }
  }
  const counts = computed(() => ALL_KINDS.map(countKind))
  const totalOf = (name: ChosenChip) => sumCounts(counts.value.filter(each => [each.chip, 'all'].includes(name)))

  const chips = computed(() =>
    (['all', ...new Set(counts.value.map(each => each.chip))] as ChosenChip[])
      .map(value => ({ value, name: value === 'all' ? t.all : t.chips[value], count: totalOf(value).waiting }))
      .filter(({ value, count }) => count || value === 'all' || value === chip.value),
  )
  const showsSource = (): boolean => !!source && [KINDS[source.kind].chip, 'all'].includes(chip.value)

  function more(): void {
    if (page.value?.next_cursor) limit.value += PAGE_SIZE
    if (showsSource()) source!.more()
  }

  return proxyRefs({
    query,
    now,
    rows,
    chips,
    totalOf,
    more,
    hasMore: computed(() => !!page.value?.next_cursor || (showsSource() && source!.hasMore())),
    /** Whether the rows for the selected chip have loaded, or have failed to. */
    isSettled: computed(() => (page.value?.asked === address.value || !!query.error.value) && !source?.isLoading()),
    names: computed(() => ({ ...page.value?.names, ...source?.names() })),
    missing: computed(() => [...new Set(page.value?.missing.map(service => t.parts[service] ?? t.otherPart))]),
  })
}
