import { nextTick, onScopeDispose, shallowRef, toValue, watch, type ShallowRef } from 'vue'
import { call, Problem, Unreachable } from './call'
import { loadCopy, dropCopy, isExpired, saveCopy, type Copy } from './copies'
import type { Answer, Route, Target } from './routes'

export interface Reading<Value> {
  /** Show a newer answer that came by another way. */
  set(answer: Value): void
  answer: ShallowRef<Value | null>
  /** When this answer was given; 0 before there is one. */
  at: ShallowRef<number>
  /** Why there is no newer one. */
  problem: ShallowRef<Error | null>
  refresh: () => Promise<void>
}

const readings = new Set<() => Promise<void>>()
/** The questions that the open page waits for before it shows anything. */
const urgent = new Set<Promise<unknown>>()
/** How long the others wait for them at most, and then for their answers to be drawn. */
const PATIENCE_MS = 1000
const DRAWING_MS = 100
/** A weak line neither answers nor fails for half a minute. */
const COPY_AFTER_MS = 4000
const SLOW = new Unreachable()

/** A longer page of a list is still the same list. */
const withoutLimit = (address: string): string => address.replace(/[?&]limit=\d+$/, '')

interface ReadOptions<Address, Value> {
  ask?: (address: Address) => Promise<Value>
  /** Newer answers come by themselves, so changes do not make it ask again. */
  isPushed?: boolean
  /** The answer does not stay on the device. */
  isPrivate?: boolean | (() => boolean)
  /** The part of the answer that stays on the device; all of it by default. */
  stored?: (answer: Value) => Value | Promise<Value>
  /** It is asked once the page's other questions are answered, so that it does not delay them. */
  canWait?: boolean
}

const pause = (ms: number): Promise<void> => new Promise(done => setTimeout(done, ms))

/** Wait until the open page shows what it was opened for. */
export async function afterPageLoads(): Promise<void> {
  await nextTick()
  await Promise.race([Promise.allSettled(urgent), pause(PATIENCE_MS)])
  await pause(DRAWING_MS)
}

function urgently<Value>(asking: Promise<Value>): Promise<Value> {
  urgent.add(asking)
  return asking.finally(() => urgent.delete(asking))
}

/** Ask every question of the open page again: something has changed. */
export const refreshAll = (): void => readings.forEach(refresh => void refresh())

/** Read an address of the API; without a connection, what was answered last. Changes make it ask again. */
export const read: <T extends Target<'get'>>(
  address: () => T,
  options?: NoInfer<ReadOptions<T, Answer<T>>>,
) => Reading<Answer<T>> = readAddress

/** The same for any question that a text stands for; `ask` asks it. */
export function readAddress<Address extends string, Value>(
  address: () => Address,
  { ask = call, isPushed, isPrivate, stored, canWait }: ReadOptions<Address, Value> = {},
): Reading<Value> {
  const answer = shallowRef<Value | null>(null)
  const at = shallowRef(0)
  const problem = shallowRef<Error | null>(null)
  let isLeft = false
  /** The address whose answer is shown. */
  let shown = ''
  /** Answers can overtake each other: the number of the last question, and of the last that was answered. */
  let [asked, answered] = [0, 0]

  function show(current: string, copy: Copy<Value> | undefined): void {
    shown = copy ? current : ''
    answer.value = copy?.answer ?? null
    at.value = copy?.at ?? 0
  }

  function set(found: Value): void {
    show(address(), { answer: found, at: Date.now() })
    problem.value = null
  }

  /** Show the stored copy, unless there is an answer to this question already. */
  async function fallBack(current: string, why: Error): Promise<void> {
    const isAnswered = (): boolean => withoutLimit(shown) === withoutLimit(current) && !isExpired({ at: at.value })
    const copy = isAnswered() ? undefined : await loadCopy<Value>(current)
    if (current !== address() || isAnswered() || (!copy && why === SLOW)) return
    show(current, copy)
    problem.value = why
  }

  async function refresh(): Promise<void> {
    if (canWait) await afterPageLoads()
    if (canWait && isLeft) return
    const current = address()
    const own = ++asked
    const slow = setTimeout(() => fallBack(current, SLOW), COPY_AFTER_MS)
    try {
      const found = await (canWait ? ask(current) : urgently(ask(current))).finally(() => clearTimeout(slow))
      if (current !== address() || own < answered) return
      answered = own
      set(found)
      if (!toValue(isPrivate)) await saveCopy(current, stored ? await stored(found) : found)
    } catch (error) {
      // What one may no longer see is not shown either.
      const isGone = error instanceof Problem && [403, 404].includes(error.status)
      await (isGone ? dropCopy(current) : fallBack(current, error as Error))
      if (current !== address()) return
      if (isGone) show(current, undefined)
      problem.value = error as Error
    }
  }

  if (!isPushed) readings.add(refresh)
  onScopeDispose(() => {
    isLeft = true
    readings.delete(refresh)
  })
  watch(address, () => void refresh(), { immediate: true })
  return { answer, at, problem, refresh, set }
}

const PAGE = 20
/** The rest of a long list is asked for this much after its first rows, when what stands beside them has come. */
export const REST_MS = 300
/** The system gives at most so many at a time. */
const MOST = 100

interface Paged {
  items: unknown[]
  next_cursor: string | null
  names?: object
}

/** The lists that are answered page by page. */
type PagedTarget = Target<'get', { [R in Route]: Answer<R> extends Paged ? R : never }[Route]>

/** Read a list whose address ends with `limit=`, page by page if that is more than the system gives at a time. */
export const readPages: <T extends PagedTarget>(address: T) => Promise<Answer<T>> = joinPages

const SEARCHES = { '/cases': '/cases/search', '/department/orders': '/department/orders/search' } as const
const isSearch = (address: string): boolean => /[?&]q=/.test(address)

/** Search words may be a name, and proxies log URLs. So a search is posted to the list's `/search`. */
function readPage(address: string): Promise<Paged> {
  if (!isSearch(address)) return call(address)
  const [path, query] = address.split('?') as [keyof typeof SEARCHES, string]
  const asked = Object.fromEntries(new URLSearchParams(query))
  return call(SEARCHES[path], { method: 'POST', body: { ...asked, limit: Number(asked.limit) } })
}

async function joinPages<Page>(address: string): Promise<Page> {
  const [list, count] = address.split('limit=') as [string, string]
  let all: Paged | undefined
  do {
    const limit = Math.min(Number(count) - (all?.items.length ?? 0), MOST)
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

/** Read a list of `step` rows. The `first` ones fill the screen, and the rest follows by itself. */
export const readList = readGrowing as <T extends PagedTarget>(
  address: T | (() => T),
  step?: number,
  options?: NoInfer<ListOptions<Answer<T>>>,
) => List<Answer<T>>

function readGrowing<Page extends Paged>(
  address: string | (() => string),
  step = PAGE,
  { first = Math.min(step, PAGE), ...options }: ListOptions<Page> = {},
): List<Page> {
  const limit = shallowRef(first)
  const current = (): string => toValue(address)
  const reading = readAddress<string, Page>(
    () => `${current()}${current().includes('?') ? '&' : '?'}limit=${limit.value}`,
    { ask: joinPages, isPrivate: () => isSearch(current()), ...options },
  )
  let timer: ReturnType<typeof setTimeout> | undefined
  function startOver(): void {
    clearTimeout(timer)
    timer = undefined
    limit.value = first
  }
  watch(current, startOver, { flush: 'sync' })
  watch(reading.answer, found => {
    if (found?.next_cursor) timer ??= setTimeout(() => (limit.value = Math.max(limit.value, step)), REST_MS)
  })
  onScopeDispose(() => clearTimeout(timer))
  return {
    ...reading,
    hasMore: () => !!reading.answer.value?.next_cursor,
    more: () => void (limit.value += limit.value < MOST ? step : MOST),
  }
}
