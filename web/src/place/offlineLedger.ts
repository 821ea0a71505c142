/** What of the round may stay on a device. Of households that are not on the day's list, that is only the address. */
import { read, type Reading } from '../api/answers'
import { copiesAt, loadCopy } from '../api/copies'
import { url } from '../api/routes'
import type { DiaryEntryView, DiaryPage, Doorsteps, GridLedger, Round } from '../api/types'

/** Return the households with a visit or a promise on the day's list. */
export const dueIn = (round: Round | undefined): string[] => [
  ...new Set(round?.items.flatMap(({ kind, household }) => (kind !== 'errand' && household) || [])),
]

const due = async (): Promise<Set<string>> => new Set(dueIn((await loadCopy<Round>('/round'))?.answer))

const NO_VISITS = { visits: null, visits_every_days: null, visits_due_on: null, visits_about: null }

/** Regular visits tell that somebody needs care. */
export async function storedHomes({ items }: Doorsteps): Promise<Doorsteps> {
  const listed = await due()
  return { items: items.map(each => (listed.has(each.code) ? each : { ...each, ...NO_VISITS })) }
}

export async function storedLedger({ households }: GridLedger): Promise<GridLedger> {
  const listed = await due()
  return { households: Object.fromEntries(Object.entries(households).filter(([code]) => listed.has(code))) }
}

/** Nothing that is or was confidential stays either. */
export async function storedDiary(page: DiaryPage): Promise<DiaryPage> {
  const listed = await due()
  return {
    ...page,
    items: page.items
      .filter(({ confidential, household }) => !confidential && (!household || listed.has(household)))
      .map(each => ({ ...each, earlier: each.earlier?.filter(version => !version.confidential) ?? [] })),
  }
}

/** Return the entries that this device has of any page of the diary, newest first, each as it was read last. */
export async function storedEntries(): Promise<DiaryEntryView[]> {
  const copies = await Promise.all((await copiesAt('/diary')).map(address => loadCopy<DiaryPage>(address)))
  const found = copies
    .flatMap(copy => copy ?? [])
    .sort((one, other) => one.at - other.at)
    .flatMap(({ answer }) => answer.items)
  return [...new Map(found.map(each => [each.entry_id, each])).values()].sort(
    (one, other) => Date.parse(other.at) - Date.parse(one.at),
  )
}

/** Read the households that somebody looks after. */
export const readHomes = (): Reading<Doorsteps> => read(() => '/round/homes', { stored: storedHomes })

/** Return the address of the last entries about a household, or about any, that were not withdrawn. */
export const lastEntries = (household: string | null) => url('/diary', { limit: 3, household, withdrawn: false })
