import { computed, onScopeDispose, shallowRef, watch, type ComputedRef, type ShallowRef } from 'vue'
import { useCustomQuery, type Query } from '../../api/query'
import type { Body } from '../../api/routes'
import { communities } from '../../district/names'
import { navigate } from '../../router/router'
import { account, isOffered } from '../../session/session'
import { nameOf } from '../../words/words'
import {
  CASE_TABLE_PATH,
  urlWithFilters,
  parseFilters,
  toParameters,
  type PartialFilters,
  type TableFilters,
} from './address'

type Words = Pick<TableFilters, 'q' | 'without_private'>

/** Search words by history entry, so that Back restores them. They may be names, so the entry has only a key. */
const wordsByEntry = new Map<string, Words>()
watch(
  () => account.value?.account_id,
  () => wordsByEntry.clear(),
)

function saveInHistory(page: string, filters: PartialFilters): void {
  const { q, without_private } = filters
  const wordsKey = q && `${Date.now()}-${wordsByEntry.size}`
  if (wordsKey) wordsByEntry.set(wordsKey, { q, ...(without_private && { without_private }) })
  history.replaceState({ ...history.state, wordsKey }, '', urlWithFilters(page, filters))
}

const readFromHistory = (): TableFilters => ({
  ...parseFilters(location.hash),
  ...wordsByEntry.get(history.state?.wordsKey),
})

/** Open the table with these filters. A link cannot, since its address leaves the search words out. */
export function showCasesWith(filters: PartialFilters): void {
  history.pushState(null, '', CASE_TABLE_PATH)
  saveInHistory(CASE_TABLE_PATH, filters)
  navigate(urlWithFilters(CASE_TABLE_PATH, filters), 'replaceState', history.state)
}

/** The page's filters, kept in sync with the URL fragment. */
export function useFilters(): ShallowRef<TableFilters> {
  const page = location.pathname
  const filters = shallowRef(readFromHistory())
  watch(filters, current => saveInHistory(page, current), { flush: 'sync', immediate: !!filters.value.q })
  function syncFromUrl(): void {
    const urlFilters = readFromHistory()
    if (location.pathname === page && !areFiltersEqual(urlFilters, filters.value)) filters.value = urlFilters
  }
  // A link to the same page changes the address without an event of its own.
  const events = ['popstate', 'hashchange', 'click']
  events.forEach(name => addEventListener(name, syncFromUrl))
  onScopeDispose(() => events.forEach(name => removeEventListener(name, syncFromUrl)))
  return filters
}

const serialize = (filters: PartialFilters): string => String(Object.entries(toParameters(filters)).sort())
export const areFiltersEqual = (one: PartialFilters, other: PartialFilters): boolean =>
  serialize(one) === serialize(other)

/** Return filters with some of them changed; an empty value removes one. */
export const mergeFilters = (filters: TableFilters, changes: PartialFilters): TableFilters =>
  parseFilters(toParameters({ ...filters, ...changes }))

export const hasEnded = (community?: string | null): boolean =>
  communities.value.some(each => each.code === community && !isOffered(each))

/** Convert filters for the API. A dissolved community's cases are matched wherever they have moved. */
export function toRequestBody(filters: TableFilters): Body<'/cases/table'> {
  const { community, ...others } = filters
  const isDissolved = !filters.work && hasEnded(community)
  return (isDissolved ? { ...others, ever_in: community } : filters) as Body<'/cases/table'>
}

export const toOptions = (items: { code: string; name_zh: string; name_en: string }[]) =>
  items.map(item => ({ value: item.code, label: nameOf(item) }))

export interface PostReading<Value> extends Query<Value> {
  /** False while the result of an earlier request is still shown. */
  isCurrent: ComputedRef<boolean>
}

/** Like `read`, for a search sent by POST. The result is not stored on the device. */
export function readByPost<Request, Value>(
  request: () => Request,
  ask: (body: Request) => Promise<Value>,
): PostReading<Value> {
  const currentKey = (): string => JSON.stringify(request())
  const keyByAnswer = new WeakMap<object, string>()
  const query = useCustomQuery(currentKey, {
    async ask(requestKey) {
      const answer = await ask(request())
      keyByAnswer.set(answer as object, requestKey)
      return answer
    },
  })
  return { ...query, isCurrent: computed(() => keyByAnswer.get(query.data.value as object) === currentKey()) }
}
