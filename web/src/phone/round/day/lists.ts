/** The latest lists of a grid worker's day. They are kept between pages, so that the tab's count matches the page. */
import { shallowReactive, watch } from 'vue'
import { callerId, Problem } from '../../../api/call'
import { isExpired, loadCopy, type Copy } from '../../../api/copies'
import { useCustomQuery, type Query } from '../../../api/query'
import type { CasePage, Round, RunningCanvasses, Volunteering, Watches } from '../../../api/types'
import { entries } from '../../../outbox/outbox'
import { forgetSettledTasks, unseenSince } from '../../../outbox/unseen'
import { account, hasRole } from '../../../session/session'
import type { Entry } from '../../../storage/store'
import { DAY_LISTS, redactDayList } from './addresses'

export interface Lists {
  dangers: CasePage
  checks: CasePage
  handedOver: CasePage
  reports: CasePage
  round: Round
  canvasses: RunningCanvasses
  watches: Watches
  volunteers: Volunteering
}
type ListName = keyof Lists

const CASE_LISTS: ListName[] = ['dangers', 'checks', 'handedOver', 'reports']
/** Return the lists that the user has. Service centre staff have no case lists here, since those are at their desk. */
const ownLists = (): ListName[] =>
  (Object.keys(DAY_LISTS) as ListName[]).filter(name => hasRole('grid_worker') || !CASE_LISTS.includes(name))

const known = shallowReactive(new Map<ListName, Copy<unknown>>())

/** Forget what is known, as when somebody else signs in. */
export function forgetLists(): void {
  known.clear()
}

watch(() => account.value?.account_id, forgetLists, { flush: 'sync' })

function keepIfNewer(name: ListName, copy: Copy<unknown> | undefined): void {
  if (copy && copy.at >= (known.get(name)?.at ?? 0)) known.set(name, copy)
}

export function getList<Name extends ListName>(name: Name): Lists[Name] | undefined {
  const copy = known.get(name)
  return copy && !isExpired(copy) ? (copy.answer as Lists[Name]) : undefined
}

/** Return what was done on this phone and may be missing from a list. */
export const listChangesSince = (name: ListName): Entry[] => unseenSince(known.get(name)?.at ?? 0)

/** Load the lists from the phone's storage. It sends no request, because the server logs each access to a household. */
export async function loadStoredLists(): Promise<void> {
  const owner = callerId()
  const copies = await Promise.all(ownLists().map(async name => [name, await loadCopy(DAY_LISTS[name])] as const))
  if (owner !== callerId()) return
  // A stored copy is redacted, so it must not replace the response that it was made from.
  for (const [name, copy] of copies) if (copy?.at !== known.get(name)?.at) keepIfNewer(name, copy)
}

function useList(name: ListName): Query<unknown> {
  const query = useCustomQuery<string, unknown>(() => DAY_LISTS[name], {
    stored: answer => redactDayList(name, answer),
  })
  watch([query.data, query.error], ([answer, error]) => {
    if (answer && !error) known.set(name, { answer, at: query.at.value })
    else if (answer) keepIfNewer(name, { answer, at: query.at.value })
    else if (error instanceof Problem && [403, 404].includes(error.status)) known.delete(name)
    if (answer && name === 'round') void forgetSettledTasks(query.at.value)
  })
  return query
}

/** Show the stored lists at once, read them from the server, and read them again when the outbox has been sent. */
export function useLists(): Partial<Record<ListName, Query<unknown>>> {
  void loadStoredLists()
  const queries = Object.fromEntries(ownLists().map(name => [name, useList(name)]))
  const countWaiting = () =>
    entries.value.filter(({ state, kind }) => state === 'waiting' && kind !== 'evidence').length
  watch(countWaiting, count => count || Object.values(queries).forEach(query => void query.refresh()))
  return queries
}
