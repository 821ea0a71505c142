import { computed, onScopeDispose, shallowRef, watch, type ComputedRef, type ShallowRef } from 'vue'
import { readAddress, type Reading } from '../../api/answers'
import type { Body } from '../../api/routes'
import { communities } from '../../district/names'
import { isOffered } from '../../session/session'
import { urlWithFilters, parseFilters, toParameters, type GivenFilters, type TableFilters } from './address'

/** The filters of the open page, which its address keeps. */
export function useFilters(): ShallowRef<TableFilters> {
  const page = location.pathname
  const filters = shallowRef(parseFilters(location.hash))
  watch(filters, now => history.replaceState(history.state, '', urlWithFilters(page, now)), { flush: 'sync' })
  function follow(): void {
    const named = parseFilters(location.hash)
    if (location.pathname === page && !areFiltersEqual(named, filters.value)) filters.value = named
  }
  // A link to the same page changes the address without an event of its own.
  const events = ['popstate', 'hashchange', 'click']
  events.forEach(name => addEventListener(name, follow))
  onScopeDispose(() => events.forEach(name => removeEventListener(name, follow)))
  return filters
}

const serialize = (filters: GivenFilters): string => String(Object.entries(toParameters(filters)).sort())
export const areFiltersEqual = (one: GivenFilters, other: GivenFilters): boolean => serialize(one) === serialize(other)

/** Return filters with some of them changed; an empty value removes one. */
export const mergeFilters = (filters: TableFilters, changes: GivenFilters): TableFilters =>
  parseFilters(toParameters({ ...filters, ...changes }))

/** Return filters as the API takes them. The cases of a community that has ended are found wherever they have gone. */
export function toRequestBody(filters: TableFilters): Body<'/cases/table/ids'> {
  const { community, ...others } = filters
  const hasEnded = !filters.work && communities.value.some(each => each.code === community && !isOffered(each))
  return (hasEnded ? { ...others, ever_in: community } : filters) as Body<'/cases/table/ids'>
}

const DAY_MS = 86_400_000

/** Return a later or an earlier day; nothing for what is no day. */
export function shifted(day: string | undefined, days: number): string {
  const ms = Date.parse(day ?? '')
  return Number.isNaN(ms) ? '' : new Date(ms + days * DAY_MS).toISOString().slice(0, 10)
}

export interface PostReading<Value> extends Reading<Value> {
  /** The answer is that of the present request, not of an earlier one. */
  isCurrent: ComputedRef<boolean>
}

/** Show the answer to a POST that only reads, and keep it current. It does not stay on the device. */
export function readByPost<Request, Value>(
  request: () => Request,
  ask: (body: Request) => Promise<Value>,
): PostReading<Value> {
  const key = (): string => JSON.stringify(request())
  const keys = new WeakMap<object, string>()
  const reading = readAddress(key, {
    isPrivate: true,
    async ask(asked) {
      const answer = await ask(request())
      keys.set(answer as object, asked)
      return answer
    },
  })
  return { ...reading, isCurrent: computed(() => keys.get(reading.answer.value as object) === key()) }
}
