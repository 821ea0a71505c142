/** Limits what is cached of a grid worker's round. Of households that are not due today, only the address is. */
import { cachedAddressesUnder, loadCopy } from '../api/copies'
import { useQuery, type Query } from '../api/query'
import { url } from '../api/routes'
import type { DiaryEntryView, DiaryPage, Doorsteps, GridLedger, Round } from '../api/types'

/** Return the households with a visit or a promise on the day's list. */
export const dueHouseholds = (round: Round | undefined): string[] => [
  ...new Set(round?.items.flatMap(({ kind, household }) => (kind !== 'errand' && household) || [])),
]

const loadDueHouseholds = async (): Promise<Set<string>> =>
  new Set(dueHouseholds((await loadCopy<Round>('/round'))?.answer))

const NO_VISITS = { visits: null, visits_every_days: null, visits_due_on: null, visits_about: null }

/** Remove the visit schedules of households that are not due: they reveal who needs care. */
export async function redactHomes({ items }: Doorsteps): Promise<Doorsteps> {
  const dueCodes = await loadDueHouseholds()
  return { items: items.map(each => (dueCodes.has(each.code) ? each : { ...each, ...NO_VISITS })) }
}

/** Remove the residents of households that are not due. */
export async function redactLedger({ households }: GridLedger): Promise<GridLedger> {
  const dueCodes = await loadDueHouseholds()
  return { households: Object.fromEntries(Object.entries(households).filter(([code]) => dueCodes.has(code))) }
}

/** Remove confidential entries and versions, and the entries of households that are not due. */
export async function redactDiary(page: DiaryPage): Promise<DiaryPage> {
  const dueCodes = await loadDueHouseholds()
  return {
    ...page,
    items: page.items
      .filter(({ confidential, household }) => !confidential && (!household || dueCodes.has(household)))
      .map(each => ({ ...each, earlier: each.earlier?.filter(version => !version.confidential) ?? [] })),
  }
}

/** Return the latest cached version of every diary entry, newest entry first. */
export async function loadCachedDiary(): Promise<DiaryEntryView[]> {
  const copies = await Promise.all((await cachedAddressesUnder('/diary')).map(address => loadCopy<DiaryPage>(address)))
  const versions = copies
    .flatMap(copy => copy ?? [])
    .sort((one, other) => one.at - other.at)
    .flatMap(({ answer }) => answer.items)
  return [...new Map(versions.map(each => [each.entry_id, each])).values()].sort(
    (one, other) => Date.parse(other.at) - Date.parse(one.at),
  )
}

/** Read the households that somebody looks after. */
export const readHomes = (): Query<Doorsteps> => useQuery(() => '/round/homes', { stored: redactHomes })

/** Return the URL of the latest diary entries, optionally for one household. */
export const latestEntriesUrl = (household: string | null) => url('/diary', { limit: 3, household, withdrawn: false })
