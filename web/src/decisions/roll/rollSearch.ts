import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { RollEntryPage, RollEntryView, VoteView } from '../../api/types'
import { findBuilding } from '../../place/buildingOfHome'
import { account, isOffered, hasRole, places, reloadReferenceData } from '../../session/session'
import { localized, nameOf } from '../../words/words'
import { t } from '../electors/words'

/** A roll entry for display: its flats, and the people who may cast its ballot. */
export interface RollRow {
  id: string
  name: string
  /** The code of the first flat. */
  place?: string | undefined
  electors: string
}

export interface RollMatches {
  items: RollRow[]
  hasMore: boolean
}

const PAGE_SIZE = 100
/** The most homes that one search looks up on the roll. */
const MAX_HOMES = 12
const FLAT_NUMBER = /^[\d\s\-#]+$/

const toRow = ({ entitlement_id, addresses = [], places, electors, organisations }: RollEntryView): RollRow => ({
  id: entitlement_id,
  name: addresses.map(localized).join('、'),
  place: places[0],
  electors: [...electors, ...organisations].join('、'),
})

function sortByFlat(rows: RollRow[]): RollRow[] {
  const collator = new Intl.Collator('zh', { numeric: true })
  return rows.sort((a, b) => collator.compare(a.name, b.name) || collator.compare(a.id, b.id))
}

/** Reload the places if a home's building is unknown: an import may have added it since they were cached. */
async function ensureBuildingsLoaded(homes: string[]): Promise<void> {
  if (!homes.every(findBuilding)) await reloadReferenceData()
}

type Vote = Pick<VoteView, 'community' | 'election_id' | 'place' | 'roll' | 'subject'>

/** Return whether the user may search a roll. The only residents who are shown one are its election committee. */
export const maySearch = (vote: Vote): boolean =>
  hasRole('committee') || hasRole('clerk') || (!!vote.election_id && hasRole('resident'))

/** Those who post the roll of an election or a recall see it unmasked. */
const showsFullNames = (vote: Vote): boolean => vote.subject !== 'question' && maySearch(vote)

async function loadEntries(
  vote: Vote,
  place: string | null,
  withFullNames = showsFullNames(vote),
): Promise<RollEntryView[]> {
  const entries: RollEntryView[] = []
  let cursor: string | null = null
  do {
    const query = { place, limit: PAGE_SIZE }
    const page: RollEntryPage = await (withFullNames
      ? api.post(url('/rolls/{roll_id}/names', vote.roll!), { ...query, cursor })
      : api.get(url('/rolls/{roll_id}/entries', vote.roll!, { ...query, cursor })))
    entries.push(...page.items)
    cursor = page.next_cursor
  } while (cursor)
  return entries
}

/** Return a building's part of the roll, ordered by flat. */
export async function loadBuildingRoll(vote: Vote, building: string): Promise<RollRow[]> {
  return (await loadEntries(vote, building)).map(toRow)
}

/** Return a whole roll, in the order of its flats. */
export async function loadWholeRoll(vote: Vote): Promise<RollRow[]> {
  return sortByFlat((await loadEntries(vote, null)).map(toRow))
}

/** Return some entries of a roll with full names, in the order of their flats. The access is logged. */
export async function loadNamedRows(vote: Vote, ids: readonly string[]): Promise<RollRow[]> {
  const rows: RollRow[] = []
  for (let start = 0; start < ids.length; start += PAGE_SIZE) {
    const entitlements = ids.slice(start, start + PAGE_SIZE)
    rows.push(...(await api.post(url('/rolls/{roll_id}/names', vote.roll!), { entitlements })).items.map(toRow))
  }
  return sortByFlat(rows)
}

/** Return whether a building or home lies in a community or grid. If that was dissolved, use the user's community. */
export function isWithin(code: string, area: string): boolean {
  const grid = findBuilding(code)?.parent
  const isAreaInUse = places.value.some(each => each.parent === area && isOffered(each))
  const place = isAreaInUse ? area : (account.value?.community ?? area)
  return grid === place || places.value.some(each => each.code === grid && each.parent === place)
}

/** Search the roll of an election, which may have people without a home in the community. */
async function searchElectors(vote: Vote, q: string): Promise<RollMatches> {
  const found = await api.post('/electors/search', { community: vote.community, roll_id: vote.roll!.roll_id, q })
  const rows = new Map<string, RollRow>()
  for (const { entitlement_id: id, name, home_zh, home_en } of found.items) {
    if (!id) continue
    const electors = rows.has(id) ? `${rows.get(id)!.electors}、${name}` : name
    rows.set(id, { id, name: nameOf({ name_zh: home_zh, name_en: home_en }) || t.livesElsewhere, electors })
  }
  return { items: [...rows.values()], hasMore: !!found.more }
}

/** Search by part of an address or name. The query is personal data, so it is sent in the body. */
export async function searchRoll(
  vote: Vote,
  text: string,
  { withFullNames = showsFullNames(vote) } = {},
): Promise<RollMatches> {
  if (vote.election_id) return searchElectors(vote, text)
  const isName = text.length > 1 && !FLAT_NUMBER.test(text)
  const [homes, people] = await Promise.all([
    api.post('/homes/search', { address: text }),
    isName ? api.post('/people/search', { name: text }) : null,
  ])
  await ensureBuildingsLoaded(homes.items.map(({ code }) => code))
  const codes = [
    ...new Set([
      ...homes.items.map(({ code }) => code).filter(code => isWithin(code, vote.place)),
      ...(people?.items ?? []).flatMap(({ household }) => household ?? []),
    ]),
  ]
  const pages = await Promise.all(codes.slice(0, MAX_HOMES).map(home => loadEntries(vote, home, withFullNames)))
  const rowsById = new Map(pages.flat().map(each => [each.entitlement_id, toRow(each)]))
  const nameScore = ({ electors }: RollRow): number => Number(electors.includes(text))
  // Rows with a matching name come first: the top row gets the focus, and must not be a housemate's.
  const items = [...rowsById.values()].sort((a, b) => nameScore(b) - nameScore(a))
  return { items, hasMore: homes.more || codes.length > MAX_HOMES }
}
