/** Prefetches the day's cases, orders and households, so that their pages open offline. Private matters do not. */
import { callerId, Problem } from '../api/call'
import { api } from '../api/client'
import { ageOf, cachedAddressesUnder, loadCopy, dropCopy, saveCopy } from '../api/copies'
import { url, type Answer, type Query, type Target } from '../api/routes'
import type { CasePage, DiaryPage, EvidenceFile, EvidenceFiles, OrderPage, Round } from '../api/types'
import { evictPicturesExcept, cachePicture, loadCachedPicture, photosToCache } from '../media/pictureCache'
import { dueHouseholds, latestEntriesUrl, redactDiary, redactHomes, redactLedger } from '../place/offlineLedger'
import { HOUR_MS, MINUTE_MS, isPast } from '../time/clock'
import { mayBeStored, redactPrivateMatters } from './offlineCopy'
import { DAY_LISTS, redactDayList } from './round/day/addresses'

/** Unchanged data is refetched after this time, so that it stays cached for nearly three days offline. */
const FRESH_MS = HOUR_MS
const LISTS_FRESH_MS = 15 * MINUTE_MS
const PAGE_SIZE = 20
/** Limits the households whose diary entries are prefetched. */
const MAX_HOUSEHOLDS = 30
/** These record what was prefetched and when. They are cached like responses, and erased with them. */
const DAY_MARKER = 'day'
const HOUSEHOLDS_MARKER = 'households'

let queue: Promise<void> = Promise.resolve()

/** Run one task at a time, to leave bandwidth for the open page. The next prefetch retries failures. */
function runQueued(work: () => Promise<unknown>): Promise<void> {
  const owner = callerId()
  async function run(): Promise<void> {
    if (owner === callerId()) await work()
  }
  queue = queue.then(run).catch(() => {})
  return queue
}

/** Fetch and store an answer; null if it is refused, as for a case that has moved on. Throws: Unreachable, Problem. */
async function fetchAndCache<T extends Target<'get'>>(
  address: T,
  redact?: (answer: Answer<T>) => unknown,
): Promise<Answer<T> | null> {
  const owner = callerId()
  const askedAt = Date.now()
  try {
    const fetched = (await api.get<Target<'get'>>(address)) as Answer<T>
    const cacheable = redact ? await redact(fetched) : fetched
    if (owner === callerId()) await saveCopy(address, cacheable, askedAt)
    return fetched
  } catch (error) {
    if (error instanceof Problem && [403, 404].includes(error.status)) return null
    throw error
  }
}

async function isFresh<Value>(address: string, isCurrent = (_: Value) => true, withinMs = FRESH_MS): Promise<boolean> {
  const copy = await loadCopy<Value>(address)
  return !!copy && ageOf(copy) < withinMs && isCurrent(copy.answer)
}

/** Cache the responses for a case or order page. `mainUrl` is fetched last, so if it is fresh, all are. */
async function fetchPage(mainUrl: Target<'get'>, version: number, relatedUrls: Target<'get'>[]): Promise<void> {
  if (await isFresh<{ version: number }>(mainUrl, copy => copy.version >= version)) return
  if (!(await isFresh('/reference/departments'))) await fetchAndCache('/reference/departments')
  for (const address of [...relatedUrls, mainUrl]) await fetchAndCache(address)
}

const historyUrls = (summary: { case_id: string; is_incident?: boolean }) => [
  url('/cases/{case_id}/timeline', summary),
  url('/cases/{case_id}/orders', summary),
  ...(summary.is_incident ? [url('/incidents/{incident_id}/public', { incident_id: summary.case_id })] : []),
]

/** A danger's page also needs phone numbers and notes. */
const dangerUrls = (summary: CasePage['items'][number]) => [
  '/district' as const,
  url('/offices/{code}', { code: summary.grid }),
  url('/cases/{case_id}/notes', summary),
]

/** Cache and return the photos of evidence lists that are already cached. */
async function fetchPhotos(lists: Target<'get'>[]): Promise<EvidenceFile[]> {
  const photosOf = async (list: string) => photosToCache((await loadCopy<EvidenceFiles>(list))?.answer.items ?? [])
  const photos: EvidenceFile[] = []
  for (const list of lists) {
    // Photo URLs expire. Reloading the list renews them.
    for (const photo of await photosOf(list))
      if (isPast(photo.expires_at) && !(await loadCachedPicture(photo))) {
        await fetchAndCache(list)
        break
      }
    for (const photo of await photosOf(list)) {
      await cachePicture(photo)
      photos.push(photo)
    }
  }
  return photos
}

/** Cache the cases' pages and photos, and return the photos. */
async function fetchCases(listed: CasePage['items']): Promise<EvidenceFile[]> {
  const cases = listed.filter(mayBeStored)
  for (const each of cases)
    await fetchPage(url('/cases/{case_id}', each), each.version, [
      ...historyUrls(each),
      url('/cases/{case_id}/evidence', each),
      ...(each.danger ? dangerUrls(each) : []),
    ])
  return fetchPhotos(cases.map(each => url('/cases/{case_id}/evidence', each)))
}

/** Cache the orders' pages and photos, and return the photos. */
async function fetchOrders(listed: OrderPage['items']): Promise<EvidenceFile[]> {
  const orders = listed.filter(mayBeStored)
  if (orders.length && !(await isFresh('/department/colleagues'))) await fetchAndCache('/department/colleagues')
  for (const each of orders)
    await fetchPage(url('/department/orders/{order_id}', each), each.version, [
      ...historyUrls(each),
      url('/department/orders/{order_id}/evidence', each),
      url('/department/orders/{order_id}/notes', each),
    ])
  return fetchPhotos(orders.map(each => url('/department/orders/{order_id}/evidence', each)))
}

/** Delete the stored pages of cases and orders. Those of `matters` are kept, unless they are private. */
async function evictPagesExcept(matters: (CasePage | OrderPage)['items'][number][]): Promise<void> {
  const keptIds = matters.filter(mayBeStored).flatMap(each => [each.case_id, 'order_id' in each && each.order_id])
  for (const prefix of ['/cases/', '/department/orders/'])
    for (const address of await cachedAddressesUnder(prefix))
      // The id is the part of the address that follows the prefix.
      if (!keptIds.includes(address.slice(prefix.length).split('/')[0]!)) await dropCopy(address)
}

const fetchDayList = <Name extends keyof typeof DAY_LISTS>(name: Name) =>
  fetchAndCache<(typeof DAY_LISTS)[Name]>(DAY_LISTS[name], answer => redactDayList(name, answer))

const fetchOrderList = async (filter: Query<'/department/orders'>): Promise<OrderPage['items']> => {
  const address = url('/department/orders', { ...filter, order: 'due', limit: PAGE_SIZE })
  return (await fetchAndCache(address, redactPrivateMatters))?.items ?? []
}

/** Cache every household's address, and the details of those due today. Drop the details of the others. */
async function fetchHouseholds(round: Round): Promise<void> {
  const due = dueHouseholds(round)
  if (await isFresh<string[]>(HOUSEHOLDS_MARKER, copy => copy.join() === due.join())) return
  for (const address of await cachedAddressesUnder('/diary')) {
    const copy = await loadCopy<DiaryPage>(address)
    const redacted = copy && (await redactDiary(copy.answer))
    if (redacted?.items.length !== copy?.answer.items.length) await dropCopy(address)
  }
  await fetchAndCache('/round/homes', redactHomes)
  await fetchAndCache('/round/people', redactLedger)
  for (const household of due.slice(0, MAX_HOUSEHOLDS)) await fetchAndCache(latestEntriesUrl(household), redactDiary)
  await saveCopy(HOUSEHOLDS_MARKER, due)
}

export const prefetchCases = (cases: CasePage['items']): Promise<void> =>
  runQueued(() => fetchCases(cases.slice(0, PAGE_SIZE)))
export const prefetchOrders = (orders: OrderPage['items']): Promise<void> => runQueued(() => fetchOrders(orders))
export const prefetchHouseholds = (round: Round): Promise<void> => runQueued(() => fetchHouseholds(round))

/** Prefetch a grid worker's or a department's lists and their items. The URLs must match those of the pages. */
export const prefetchDay = (isGridWorker: boolean): Promise<void> =>
  runQueued(async () => {
    if (await isFresh(DAY_MARKER, undefined, LISTS_FRESH_MS)) return
    if (isGridWorker) {
      const dangers = await fetchDayList('dangers')
      const checks = await fetchDayList('checks')
      const round = await fetchDayList('round')
      await fetchDayList('canvasses')
      await fetchDayList('watches')
      if (round) await fetchHouseholds(round)
      const reports = await fetchDayList('reports')
      await fetchDayList('handedOver')
      await fetchDayList('volunteers')
      const questions = reports?.items.filter(each => each.asks_you) ?? []
      const cases = [...(dangers?.items ?? []), ...(checks?.items.slice(0, PAGE_SIZE) ?? []), ...questions]
      await evictPagesExcept(cases)
      await evictPicturesExcept(await fetchCases(cases))
    } else {
      const orders: OrderPage['items'] = []
      for (const filter of [{ mine: true }, { state: 'signed' }, { state: 'offered' }] as const)
        orders.push(...(await fetchOrderList(filter)))
      await evictPagesExcept(orders)
      await evictPicturesExcept(await fetchOrders(orders))
    }
    await saveCopy(DAY_MARKER, true)
  })
