import { computed, onScopeDispose, shallowRef, watch, type ComputedRef, type Ref, type ShallowRef } from 'vue'
import { readAddress, REST_MS, type Reading } from '../../api/answers'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { TriageItem, TriagePage } from '../../api/types'
import { decidedVersions, refusals, waiting } from '../../case/centre/triageDecisions'
import { toParameters, type TableFilters } from '../cases/address'
import { prefetchDetails } from './details'

export interface Queue {
  reading: Reading<TriagePage>
  /** The answer for the present filters. */
  page: ComputedRef<TriagePage | null>
  /** What waits for a decision, in the order in which it is decided. */
  items: ComputedRef<TriageItem[]>
  /** The case on the screen. It stays there when a colleague decides it: a key press never meets another one. */
  current: ShallowRef<TriageItem | undefined>
  /** It waits no longer. */
  isGone: ComputedRef<boolean>
  choose: (caseId: string | undefined) => void
  /** Go on by so many cases. */
  move: (by: number) => void
  /** The case to decide after those that leave the queue now. */
  after: (leaving: ReadonlySet<string>) => TriageItem | undefined
}

/** What fills the screen is drawn first, and the rest follows by itself. */
const FIRST = 25
const AT_ONCE = 100
/** The list is read again when fewer are left of it, although it has more. */
const FEW = 40
/** How many cases are fetched before somebody comes to them. */
const AHEAD = 6
/** Cases like this one are fetched once somebody stays with it. */
const LOOKED_AT_MS = 400

/** The reports to classify: the next ones are on this device before they are needed. */
export function useQueue(filters: Ref<TableFilters>): Queue {
  // What was refused has to be found in the list, wherever it stands.
  let limit = refusals.size ? AT_ONCE : FIRST
  const narrowed = computed(() => {
    const { q, category, street, community, grid, since, until } = filters.value
    return toParameters({ q, category, street, community, grid, since, until })
  })
  const key = (): string => JSON.stringify(narrowed.value)
  const isNarrowed = (): boolean => Object.keys(narrowed.value).length > 0
  /** The filters that each answer was given for. */
  const keys = new WeakMap<TriagePage, string>()
  const reading = readAddress(() => (isNarrowed() ? key() : url('/desks/triage', { order: 'due' })), {
    // Only the whole list stays on the device: the words of a filter may name somebody.
    isPrivate: isNarrowed,
    async ask() {
      if (!isNarrowed()) return api.get(url('/desks/triage', { order: 'due', limit }))
      const asked = key()
      const page = await api.post('/desks/triage/search', { ...narrowed.value, order: 'due', limit: AT_ONCE })
      keys.set(page, asked)
      return page
    },
  })
  // No key may act on the reports of other filters while the answer is on its way.
  const page = computed(() => {
    const found = reading.answer.value
    return found && keys.get(found) === (isNarrowed() ? key() : undefined) ? found : null
  })
  limit = AT_ONCE
  const current = shallowRef<TriageItem>()
  /** Where it stands in the list, or stood. */
  const at = shallowRef(0)
  watch(key, () => choose(undefined), { flush: 'sync' })

  const items = computed(() => {
    const leaving = new Set([...waiting.values()].map(({ caseId }) => caseId))
    const left = (page.value?.items ?? []).filter(
      ({ case_id: id, version }) => !leaving.has(id) && version > (decidedVersions.get(id) ?? 0),
    )
    // What was refused comes back to the top.
    return [...left.filter(each => refusals.has(each.case_id)), ...left.filter(each => !refusals.has(each.case_id))]
  })
  const placeOf = (id: string | undefined): number => items.value.findIndex(each => each.case_id === id)

  function choose(id: string | undefined): void {
    const found = placeOf(id)
    current.value = items.value[found]
    at.value = Math.max(0, found)
  }

  watch(
    items,
    () => {
      const found = placeOf(current.value?.case_id)
      if (found >= 0) choose(current.value!.case_id)
      else if (!current.value) choose(nextOf(items.value, new Set())?.case_id)
      prefetchDetails(items.value.slice(at.value, at.value + AHEAD))
    },
    { immediate: true },
  )
  watch(current, (now, _, onCleanup) => {
    prefetchDetails(items.value.slice(at.value, at.value + AHEAD))
    const timer = setTimeout(
      () => prefetchDetails(now?.similar?.map(({ case_id }) => ({ case_id, version: 0 })) ?? []),
      LOOKED_AT_MS,
    )
    onCleanup(() => clearTimeout(timer))
  })
  refill(reading, items)

  const isGone = computed(() => !!current.value && placeOf(current.value.case_id) < 0)
  return {
    reading,
    page,
    items,
    current,
    isGone,
    choose,
    move(by) {
      // The next one has moved up to where this one stood.
      const wanted = at.value + (isGone.value && by > 0 ? by - 1 : by)
      choose(items.value[Math.min(Math.max(0, wanted), items.value.length - 1)]?.case_id)
    },
    after: leaving => nextOf([...items.value.slice(at.value), ...items.value.slice(0, at.value)], leaving),
  }
}

/** First what has come back, then the next one that nobody else is working on. */
function nextOf(items: TriageItem[], leaving: ReadonlySet<string>): TriageItem | undefined {
  const left = items.filter(({ case_id: id }) => !leaving.has(id))
  return left.find(({ case_id: id }) => refusals.has(id)) ?? left.find(({ held_by: holder }) => !holder) ?? left[0]
}

/** Read the list again before its end is reached. */
function refill(reading: Reading<TriagePage>, items: ComputedRef<TriageItem[]>): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  watch([items, reading.answer], () => {
    if (timer || items.value.length >= FEW || !reading.answer.value?.next_cursor) return
    timer = setTimeout(() => void reading.refresh().finally(() => (timer = undefined)), REST_MS)
  })
  onScopeDispose(() => clearTimeout(timer))
}
