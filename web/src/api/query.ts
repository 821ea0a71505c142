import { onScopeDispose, shallowRef, watch, type ShallowRef } from 'vue'
import { isLocked, Problem, Unreachable } from './call'
import { loadCopy, dropCopy, isExpired, saveCopy, type Copy } from './copies'
import { afterPageLoads, load, trackAsBlocking } from './pageLoad'
import type { Answer, Target } from './routes'

/** A query: the latest data of an API resource, and the means to reload it. */
export interface Query<Value> {
  /** Replace the data, for example with the response to a command. */
  set(data: Value): void
  data: ShallowRef<Value | null>
  /** When the request for the data was sent; 0 while there is no data. */
  at: ShallowRef<number>
  /** The error of the last request, if it failed. */
  error: ShallowRef<Error | null>
  refresh: () => Promise<void>
}

/** The requests of queries that are read together, by address. */
type SharedRequests = Map<string, Promise<unknown>>

/** A query that the page keeps current. */
export interface OpenQuery extends Pick<Query<unknown>, 'data' | 'error'> {
  address: () => string
  read: (shared: SharedRequests) => Promise<void>
}

export const openQueries = new Set<OpenQuery>()
/** Show the cached copy after this long: a weak connection can hang for half a minute. */
const COPY_AFTER_MS = 4000
/** The `error` of a query that shows its cached copy while the request is still running. */
const SLOW_NETWORK = new Unreachable()

/** Strip `limit=` from an address, so that two lengths of the same list compare as equal. */
const withoutLimit = (address: string): string => address.replace(/[?&]limit=\d+$/, '')

interface QueryOptions<Address, Value> {
  /** Load the data; a plain GET by default. */
  ask?: (address: Address) => Promise<Value>
  /** For data that rarely changes, or whose updates the server pushes. */
  skipRefreshAll?: boolean
  /** Keep the data on the device for offline work: all of it, or what a function selects. Nothing is kept by default. */
  stored?: boolean | ((data: Value) => Value | Promise<Value> | undefined)
  /** Low priority: sent after the page's other requests have finished. */
  canWait?: boolean
}

/** Reload queries. Those that get the same address share one request. */
export function refreshTogether(queries: Iterable<OpenQuery>): void {
  const shared: SharedRequests = new Map()
  for (const { read } of queries) void read(shared)
}

let requestsOfTick: SharedRequests = new Map()

/** Return the requests shared by queries that open in the same tick, such as a form's three household pickers. */
function getRequestsOfTick(): SharedRequests {
  queueMicrotask(() => (requestsOfTick = new Map()))
  return requestsOfTick
}

/** Reload all data of the current page. */
export const refreshAll = (): void => refreshTogether(openQueries)

/** Load an API resource and keep it current. Offline, it falls back to the device's copy, if there is one. */
export const useQuery: <T extends Target<'get'>>(
  address: () => T,
  options?: NoInfer<QueryOptions<T, Answer<T>>>,
) => Query<Answer<T>> = useCustomQuery

/** Like `useQuery`, for any cache key; `ask` loads the value. */
export function useCustomQuery<Address extends string, Value>(
  address: () => Address,
  { ask = load, skipRefreshAll, stored, canWait }: QueryOptions<Address, Value> = {},
): Query<Value> {
  const data = shallowRef<Value | null>(null)
  const at = shallowRef(0)
  const error = shallowRef<Error | null>(null)
  let isDisposed = false
  let shownAddress = ''
  /** Responses can arrive out of order, so requests are numbered. */
  let lastRequestId = 0
  let lastResponseId = 0

  function show(current: string, copy: Copy<Value> | undefined): void {
    shownAddress = copy ? current : ''
    data.value = copy?.answer ?? null
    at.value = copy?.at ?? 0
  }

  function set(result: Value): void {
    show(address(), { answer: result, at: Date.now() })
    error.value = null
  }

  /** Show the cached copy, unless this address already has data. */
  async function showCachedCopy(current: string, cause: Error): Promise<void> {
    const hasData = (): boolean => withoutLimit(shownAddress) === withoutLimit(current) && !isExpired({ at: at.value })
    const copy = hasData() ? undefined : await loadCopy<Value>(current)
    const shouldKeepWaiting = !copy && cause === SLOW_NETWORK
    if (current !== address() || hasData() || shouldKeepWaiting) return
    show(current, copy)
    error.value = cause
  }

  /** Start a request, or join one for the same address. Only plain GETs are shared. */
  function request(current: Address, shared?: SharedRequests): Promise<Value> {
    if (ask !== load || !shared) return ask(current)
    if (!shared.has(current)) shared.set(current, ask(current))
    return shared.get(current) as Promise<Value>
  }

  async function read(shared?: SharedRequests): Promise<void> {
    if (canWait) await afterPageLoads()
    if (canWait && isDisposed) return
    const current = address()
    const requestId = ++lastRequestId
    const askedAt = Date.now()
    const slowTimer = setTimeout(() => showCachedCopy(current, SLOW_NETWORK), COPY_AFTER_MS)
    try {
      const response = request(current, shared)
      const result = await (canWait ? response : trackAsBlocking(response)).finally(() => clearTimeout(slowTimer))
      if (current !== address() || requestId < lastResponseId) return
      lastResponseId = requestId
      set(result)
      at.value = askedAt
      const copy = typeof stored === 'function' ? await stored(result) : stored && result
      if (copy) await saveCopy(current, copy, askedAt)
    } catch (cause) {
      if (requestId < lastResponseId) return
      // Drop data that the user has lost access to.
      const isGone = cause instanceof Problem && [403, 404].includes(cause.status)
      await (isGone ? dropCopy(current) : showCachedCopy(current, cause as Error))
      if (current !== address()) return
      if (isGone) show(current, undefined)
      error.value = cause as Error
    }
  }

  const refresh = () => read()
  const open = { address, data, error, read }
  if (!skipRefreshAll) openQueries.add(open)
  else
    watch(isLocked, locked => {
      if (!locked && error.value) void refresh()
    })
  onScopeDispose(() => {
    isDisposed = true
    openQueries.delete(open)
  })
  watch(address, () => void read(getRequestsOfTick()), { immediate: true })
  return { data, at, error, refresh, set }
}
