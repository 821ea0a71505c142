import { nextTick, onScopeDispose, shallowRef, toValue, watch, type ShallowRef } from 'vue'
import { sleep } from '../lib/async'
import { call, Problem, Unreachable } from './call'
import { loadCopy, dropCopy, isExpired, saveCopy, type Copy } from './copies'
import type { Answer, Route, Target } from './routes'

/** A query: the latest answer of an API resource, and the means to reload it. */
export interface Reading<Value> {
  /** Replace the answer, for example with the response to a command. */
  set(answer: Value): void
  answer: ShallowRef<Value | null>
  /** When the answer was received; 0 until then. */
  at: ShallowRef<number>
  /** The error of the last request, if it failed. */
  problem: ShallowRef<Error | null>
  refresh: () => Promise<void>
}

const refreshers = new Set<() => Promise<void>>()
/** The requests that the page needs before it can show anything. */
const blockingRequests = new Set<Promise<unknown>>()
/** The longest that low-priority requests wait for the blocking ones. */
const MAX_WAIT_MS = 1000
const RENDER_MS = 100
/** Show the cached copy after this long: a weak connection can hang for half a minute. */
const COPY_AFTER_MS = 4000
/** The `problem` of a query that shows its cached copy while the request is still running. */
const SLOW_NETWORK = new Unreachable()

/** Strip `limit=` from an address, so that two lengths of the same list compare as equal. */
const withoutLimit = (address: string): string => address.replace(/[?&]limit=\d+$/, '')

interface ReadOptions<Address, Value> {
  /** Load the answer; a plain GET by default. */
  ask?: (address: Address) => Promise<Value>
  /** For data that rarely changes, or whose updates the server pushes. */
  skipRefreshAll?: boolean
  /** Never cache the answer on the device. */
  isPrivate?: boolean | (() => boolean)
  /** Select the part of the answer to cache; all of it by default. */
  stored?: (answer: Value) => Value | Promise<Value>
  /** Low priority: sent after the page's other requests have finished. */
  canWait?: boolean
}

/** Wait until the page has loaded and rendered its main data. */
export async function afterPageLoads(): Promise<void> {
  await nextTick()
  await Promise.race([Promise.allSettled(blockingRequests), sleep(MAX_WAIT_MS)])
  await sleep(RENDER_MS)
}

function trackAsBlocking<Value>(request: Promise<Value>): Promise<Value> {
  blockingRequests.add(request)
  return request.finally(() => blockingRequests.delete(request))
}

/** Reload all data of the current page. */
export const refreshAll = (): void => refreshers.forEach(refresh => void refresh())

/** Load an API resource and keep it current. Offline, it falls back to the cached copy. */
export const read: <T extends Target<'get'>>(
  address: () => T,
  options?: NoInfer<ReadOptions<T, Answer<T>>>,
) => Reading<Answer<T>> = readAddress

/** Like `read`, for any cache key; `ask` loads the value. */
export function readAddress<Address extends string, Value>(
  address: () => Address,
  { ask = call, skipRefreshAll, isPrivate, stored, canWait }: ReadOptions<Address, Value> = {},
): Reading<Value> {
  const answer = shallowRef<Value | null>(null)
  const at = shallowRef(0)
  const problem = shallowRef<Error | null>(null)
  let isDisposed = false
  let shownAddress = ''
  /** Responses can arrive out of order, so requests are numbered. */
  let lastRequestId = 0
  let lastResponseId = 0

  function show(current: string, copy: Copy<Value> | undefined): void {
    shownAddress = copy ? current : ''
    answer.value = copy?.answer ?? null
    at.value = copy?.at ?? 0
  }

  function set(result: Value): void {
    show(address(), { answer: result, at: Date.now() })
    problem.value = null
  }

  /** Show the cached copy, unless this address already has an answer. */
  async function showCachedCopy(current: string, cause: Error): Promise<void> {
    const isAnswered = (): boolean =>
      withoutLimit(shownAddress) === withoutLimit(current) && !isExpired({ at: at.value })
    const copy = isAnswered() ? undefined : await loadCopy<Value>(current)
    const shouldKeepWaiting = !copy && cause === SLOW_NETWORK
    if (current !== address() || isAnswered() || shouldKeepWaiting) return
    show(current, copy)
    problem.value = cause
  }

  async function refresh(): Promise<void> {
    if (canWait) await afterPageLoads()
    if (canWait && isDisposed) return
    const current = address()
    const requestId = ++lastRequestId
    const slowTimer = setTimeout(() => showCachedCopy(current, SLOW_NETWORK), COPY_AFTER_MS)
    try {
      const request = canWait ? ask(current) : trackAsBlocking(ask(current))
      const result = await request.finally(() => clearTimeout(slowTimer))
      if (current !== address() || requestId < lastResponseId) return
      lastResponseId = requestId
      set(result)
      if (!toValue(isPrivate)) await saveCopy(current, stored ? await stored(result) : result)
    } catch (error) {
      if (requestId < lastResponseId) return
      // Drop data that the user has lost access to.
      const isGone = error instanceof Problem && [403, 404].includes(error.status)
      await (isGone ? dropCopy(current) : showCachedCopy(current, error as Error))
      if (current !== address()) return
      if (isGone) show(current, undefined)
      problem.value = error as Error
    }
  }

  if (!skipRefreshAll) refreshers.add(refresh)
  onScopeDispose(() => {
    isDisposed = true
    refreshers.delete(refresh)
  })
  watch(address, () => void refresh(), { immediate: true })
  return { answer, at, problem, refresh, set }
}

const PAGE_SIZE = 20
/** The delay before the rest of a long list is loaded, so that the page's other data comes first. */
export const REST_OF_LIST_DELAY_MS = 300
const MAX_PAGE_SIZE = 100

interface Paged {
  items: unknown[]
  next_cursor: string | null
  names?: object
}

/** The paginated routes. */
type PagedTarget = Target<'get', { [R in Route]: Answer<R> extends Paged ? R : never }[Route]>

/** Load a list whose address ends with `limit=`, in several requests if that exceeds a page. */
export const readPages: <T extends PagedTarget>(address: T) => Promise<Answer<T>> = joinPages

const SEARCH_ROUTES = { '/cases': '/cases/search', '/department/orders': '/department/orders/search' } as const
const isSearch = (address: string): boolean => /[?&]q=/.test(address)

/** Fetch one page. A search is posted instead, because its words may be a name and proxies log URLs. */
function readPage(address: string): Promise<Paged> {
  if (!isSearch(address)) return call(address)
  const [path, query] = address.split('?') as [keyof typeof SEARCH_ROUTES, string]
  const parameters = Object.fromEntries(new URLSearchParams(query))
  return call(SEARCH_ROUTES[path], { method: 'POST', body: { ...parameters, limit: Number(parameters.limit) } })
}

/** Fetch pages until the `limit=` that ends the address is reached, and join them into one. */
async function joinPages<Page>(address: string): Promise<Page> {
  const [list, count] = address.split('limit=') as [string, string]
  let all: Paged | undefined
  do {
    const limit = Math.min(Number(count) - (all?.items.length ?? 0), MAX_PAGE_SIZE)
    const page: Paged = await readPage(
      `${list}limit=${limit}${all ? `&cursor=${encodeURIComponent(all.next_cursor!)}` : ''}`,
    )
    all = { ...page, items: [...(all?.items ?? []), ...page.items], names: { ...all?.names, ...page.names } }
  } while (all.next_cursor && all.items.length < Number(count))
  return all as Page
}

/** A list that grows when somebody asks for more. */
export interface List<Page> extends Reading<Page> {
  hasMore: () => boolean
  more: () => void
}

type ListOptions<Page> = Pick<ReadOptions<string, Page>, 'isPrivate' | 'stored'> & { first?: number }

/** Read a list `step` rows at a time. The `first` rows load at once, and the rest of the first step soon after. */
export const readList = readExpandableList as <T extends PagedTarget>(
  address: T | (() => T),
  step?: number,
  options?: NoInfer<ListOptions<Answer<T>>>,
) => List<Answer<T>>

function readExpandableList<Page extends Paged>(
  address: string | (() => string),
  step = PAGE_SIZE,
  { first = Math.min(step, PAGE_SIZE), ...options }: ListOptions<Page> = {},
): List<Page> {
  const limit = shallowRef(first)
  const current = (): string => toValue(address)
  const listQuery = readAddress<string, Page>(
    () => `${current()}${current().includes('?') ? '&' : '?'}limit=${limit.value}`,
    { ask: joinPages, isPrivate: () => isSearch(current()), ...options },
  )
  let timer: ReturnType<typeof setTimeout> | undefined
  function resetLimit(): void {
    clearTimeout(timer)
    timer = undefined
    limit.value = first
  }
  watch(current, resetLimit, { flush: 'sync' })
  watch(listQuery.answer, result => {
    if (result?.next_cursor)
      timer ??= setTimeout(() => (limit.value = Math.max(limit.value, step)), REST_OF_LIST_DELAY_MS)
  })
  onScopeDispose(() => clearTimeout(timer))
  return {
    ...listQuery,
    hasMore: () => !!listQuery.answer.value?.next_cursor,
    more: () => void (limit.value += limit.value < MAX_PAGE_SIZE ? step : MAX_PAGE_SIZE),
  }
}
