/** Fetches what the day's lists lead to, so that it opens without a network and without having been opened before. */
import { callerId, Problem } from '../api/call'
import { api } from '../api/client'
import { ageOf, copiesAt, loadCopy, dropCopy, saveCopy } from '../api/copies'
import { url, type Answer, type Target } from '../api/routes'
import type { CasePage, DiaryPage, EvidenceFile, EvidenceFiles, OrderPage, Round } from '../api/types'
import { keepOnly, keepPicture, keptPicture, worthKeeping } from '../media/keptPictures'
import { dueIn, lastEntries, storedDiary, storedHomes, storedLedger } from '../place/offlineLedger'
import { isPast } from '../time/clock'

/** What has not changed is fetched again after this time, so that it lasts nearly three days from the last network. */
const FRESH_MS = 3_600_000
const LISTS_FRESH_MS = 900_000
/** The rows that a list shows at first. */
const ROWS = 20
/** Earlier entries are fetched for the first so many households of the round. */
const MOST_HOUSEHOLDS = 30
/** Stored like answers, so that they are erased with them: when the lists were fetched, and for which households. */
const [DAY, HOUSEHOLDS] = ['day', 'households']

let turn: Promise<void> = Promise.resolve()

/** Do one thing at a time, which leaves the line to the open page. What fails is tried again the next time. */
function inTurn(work: () => Promise<unknown>): Promise<void> {
  const owner = callerId()
  return (turn = turn.then(async () => void (owner === callerId() && (await work()))).catch(() => {}))
}

/** Fetch and store an answer; null if it is refused, as for a case that has moved on. Throws: Unreachable, Problem. */
async function fetchCopy<T extends Target<'get'>>(
  address: T,
  stored?: (answer: Answer<T>) => Promise<Answer<T>>,
): Promise<Answer<T> | null> {
  const owner = callerId()
  try {
    const found = (await api.get<Target<'get'>>(address)) as Answer<T>
    const kept = stored ? await stored(found) : found
    if (owner === callerId()) await saveCopy(address, kept)
    return found
  } catch (error) {
    if (error instanceof Problem && [403, 404].includes(error.status)) return null
    throw error
  }
}

async function isFresh<Value>(address: string, holds = (_: Value) => true, withinMs = FRESH_MS): Promise<boolean> {
  const copy = await loadCopy<Value>(address)
  return !!copy && ageOf(copy) < withinMs && holds(copy.answer)
}

/** Fetch the answers of a case's or an order's page. Its own comes last, and so stands for all of them. */
async function fetchPage(own: Target<'get'>, version: number, others: Target<'get'>[]): Promise<void> {
  if (await isFresh<{ version: number }>(own, copy => copy.version >= version)) return
  if (!(await isFresh('/reference/departments'))) await fetchCopy('/reference/departments')
  for (const address of [...others, own]) await fetchCopy(address)
}

const storyOf = (of: { case_id: string }) => [url('/cases/{case_id}/timeline', of), url('/cases/{case_id}/orders', of)]

/** Whom to ring from a danger, which needs no network, and the notes below which one can be drafted. */
const helpAt = (of: CasePage['items'][number]) => [
  '/district' as const,
  url('/offices/{code}', { code: of.grid }),
  url('/cases/{case_id}/notes', of),
]

/** Keep the photos of lists of evidence that have been fetched, and return them. */
async function fetchPhotos(lists: Target<'get'>[]): Promise<EvidenceFile[]> {
  const photosOf = async (list: string) => worthKeeping((await loadCopy<EvidenceFiles>(list))?.answer.items ?? [])
  const all: EvidenceFile[] = []
  for (const list of lists) {
    // A photo's link lasts only for a while.
    for (const photo of await photosOf(list))
      if (isPast(photo.expires_at) && !(await keptPicture(photo))) {
        await fetchCopy(list)
        break
      }
    for (const photo of await photosOf(list)) {
      await keepPicture(photo)
      all.push(photo)
    }
  }
  return all
}

async function fetchCases(cases: CasePage['items']): Promise<EvidenceFile[]> {
  for (const each of cases)
    await fetchPage(url('/cases/{case_id}', each), each.version, [
      ...storyOf(each),
      url('/cases/{case_id}/evidence', each),
      ...(each.danger ? helpAt(each) : []),
    ])
  return fetchPhotos(cases.map(each => url('/cases/{case_id}/evidence', each)))
}

async function fetchOrders(orders: OrderPage['items']): Promise<EvidenceFile[]> {
  if (orders.length && !(await isFresh('/department/colleagues'))) await fetchCopy('/department/colleagues')
  for (const each of orders)
    await fetchPage(url('/department/orders/{order_id}', each), each.version, [
      ...storyOf(each),
      url('/department/orders/{order_id}/evidence', each),
      url('/department/orders/{order_id}/notes', each),
    ])
  return fetchPhotos(orders.map(each => url('/department/orders/{order_id}/evidence', each)))
}

/** Fetch the addresses of all households and the rest of those that are due; forget the rest of those that were. */
async function fetchHouseholds(round: Round): Promise<void> {
  const due = dueIn(round)
  if (await isFresh<string[]>(HOUSEHOLDS, copy => copy.join() === due.join())) return
  await saveCopy('/round', round)
  for (const address of await copiesAt('/diary')) {
    const copy = await loadCopy<DiaryPage>(address)
    const left = copy && (await storedDiary(copy.answer))
    if (left?.items.length !== copy?.answer.items.length) await dropCopy(address)
  }
  await fetchCopy('/round/homes', storedHomes)
  await fetchCopy('/round/people', storedLedger)
  for (const household of due.slice(0, MOST_HOUSEHOLDS)) await fetchCopy(lastEntries(household), storedDiary)
  await saveCopy(HOUSEHOLDS, due)
}

export const keepCases = (cases: CasePage['items']): Promise<void> => inTurn(() => fetchCases(cases))
export const keepOrders = (orders: OrderPage['items']): Promise<void> => inTurn(() => fetchOrders(orders))
export const keepHouseholds = (round: Round): Promise<void> => inTurn(() => fetchHouseholds(round))

/** Fetch the lists of a grid worker or a department, at the addresses that their pages read, and all that they list. */
export const keepDay = (isGridWorker: boolean): Promise<void> =>
  inTurn(async () => {
    if (await isFresh(DAY, undefined, LISTS_FRESH_MS)) return
    if (isGridWorker) {
      const dangers = await fetchCopy(url('/cases', { live_danger: true, limit: ROWS }))
      const checks = await fetchCopy(url('/desks/checks', { order: 'due', limit: ROWS }))
      const round = await fetchCopy('/round')
      await fetchCopy('/watches')
      if (round) await fetchHouseholds(round)
      await fetchCopy(url('/cases', { mine: true, limit: ROWS }))
      await keepOnly(await fetchCases([...(dangers?.items ?? []), ...(checks?.items ?? [])]))
    } else {
      const orders: OrderPage['items'] = []
      for (const state of ['signed', 'offered'] as const)
        orders.push(
          ...((await fetchCopy(url('/department/orders', { state, order: 'due', limit: ROWS })))?.items ?? []),
        )
      const mine = await fetchCopy(url('/department/orders', { mine: true, order: 'due', limit: ROWS }))
      await keepOnly(await fetchOrders([...(mine?.items ?? []), ...orders]))
    }
    await saveCopy(DAY, true)
  })
