/** Queries of paginated lists. */
import { onScopeDispose, shallowRef, toValue, watch } from 'vue'
import { call } from './call'
import { useCustomQuery, type Query } from './query'
import { filteredUrl, type Answer, type Filter, type Route, type Target, type Url } from './routes'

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
/** Return the address of a search of a list. It is only a key for `useListQuery`, and is never sent. */
export const searchUrl = <R extends keyof typeof SEARCH_ROUTES>(list: R, q: string, filter: Filter<R> = {}): Url<R> =>
  filteredUrl(list, { ...filter, q })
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
    const cursor: string = all ? `&cursor=${encodeURIComponent(all.next_cursor!)}` : ''
    const page = await readPage(`${list}limit=${limit}${cursor}`)
    all = { ...page, items: [...(all?.items ?? []), ...page.items], names: { ...all?.names, ...page.names } }
  } while (all.next_cursor && all.items.length < Number(count))
  return all as Page
}

/** A list that grows when somebody asks for more. */
export interface ListQuery<Page> extends Query<Page> {
  hasMore: () => boolean
  more: () => void
}

interface ListOptions<Page> {
  first?: number
  /** Select what the device keeps of the list. It keeps nothing of a search, whose words may be a name. */
  stored?: (page: Page) => Page | Promise<Page>
}

/** Read a list `step` rows at a time. The `first` rows load at once, and the rest of the first step soon after. */
export const useListQuery = useExpandableList as <T extends PagedTarget>(
  address: T | (() => T),
  step?: number,
  options?: NoInfer<ListOptions<Answer<T>>>,
) => ListQuery<Answer<T>>

function useExpandableList<Page extends Paged>(
  address: string | (() => string),
  step = PAGE_SIZE,
  { first = Math.min(step, PAGE_SIZE), stored }: ListOptions<Page> = {},
): ListQuery<Page> {
  const limit = shallowRef(first)
  const current = (): string => toValue(address)
  const listQuery = useCustomQuery<string, Page>(
    () => `${current()}${current().includes('?') ? '&' : '?'}limit=${limit.value}`,
    { ask: joinPages, stored: page => (isSearch(current()) ? undefined : stored?.(page)) },
  )
  let timer: ReturnType<typeof setTimeout> | undefined
  function resetLimit(): void {
    clearTimeout(timer)
    timer = undefined
    limit.value = first
  }
  watch(current, resetLimit, { flush: 'sync' })
  watch(listQuery.data, result => {
    if (result?.next_cursor)
      timer ??= setTimeout(() => (limit.value = Math.max(limit.value, step)), REST_OF_LIST_DELAY_MS)
  })
  onScopeDispose(() => clearTimeout(timer))
  return {
    ...listQuery,
    hasMore: () => !!listQuery.data.value?.next_cursor,
    more: () => void (limit.value += limit.value < MAX_PAGE_SIZE ? step : MAX_PAGE_SIZE),
  }
}
