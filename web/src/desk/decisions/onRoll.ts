import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { Homes, HomeView, RollEntryPage, RollEntryView, VoteView } from '../../api/types'
import { account, isOffered, hasRole, places, reloadReferenceData } from '../../session/session'
import { nameOf } from '../../words/words'
import { buildingOf } from '../people/found'

/** An entry of a roll: the flats that it stands for, and who can use it. */
export interface OnRoll {
  id: string
  name: string
  electors: string
}

export interface Matches {
  items: OnRoll[]
  /** There are more like this. */
  hasMore: boolean
}

const AT_ONCE = 100
/** So many homes are looked up on the roll for one search. */
const MOST_HOMES = 12
const NUMBER = /^[\d\s\-#]+$/

const homesAt = (place: string): Promise<Homes> => api.get(url('/homes', { place }))

/** Return an entry with the names of its places; a place whose name is not known keeps its code. */
function row(
  { entitlement_id, places, electors, organisations }: RollEntryView,
  homes: ReadonlyMap<string, HomeView>,
): OnRoll {
  return {
    id: entitlement_id,
    name: places.map(code => nameOf(homes.get(code)) || code).join('、'),
    electors: [...electors, ...organisations].join('、'),
  }
}

const named = (homes: HomeView[]): Map<string, HomeView> => new Map(homes.map(each => [each.code, each]))

/** A roster may have brought new buildings since this device stored the list. */
async function learnBuildingsOf(homes: string[]): Promise<void> {
  if (!homes.every(buildingOf)) await reloadReferenceData()
}

/** Return entries by name. An owner may have other flats than those that are `known`. */
async function rows(entries: RollEntryView[], known = new Map<string, HomeView>()): Promise<OnRoll[]> {
  const unknown = entries.flatMap(each => each.places).filter(code => !known.has(code))
  await learnBuildingsOf(unknown)
  const homes = new Map(known)
  for (const place of new Set(unknown.flatMap(code => buildingOf(code)?.code ?? [])))
    for (const home of (await homesAt(place)).items) homes.set(home.code, home)
  return entries.map(each => row(each, homes))
}

type Vote = Pick<VoteView, 'place' | 'roll' | 'subject'>

/** Return whether a roll is read with full names: that of an election or a recall, by those who post it. */
const isByName = ({ subject }: Vote): boolean => subject !== 'question' && (hasRole('committee') || hasRole('clerk'))

async function entriesOf(vote: Vote, place: string | null): Promise<RollEntryView[]> {
  const found: RollEntryView[] = []
  let cursor: string | null = null
  do {
    const part = { place, limit: AT_ONCE }
    const page: RollEntryPage = await (isByName(vote)
      ? api.post(url('/rolls/{roll_id}/names', vote.roll!), { ...part, cursor })
      : api.get(url('/rolls/{roll_id}/entries', vote.roll!, { ...part, cursor })))
    found.push(...page.items)
    cursor = page.next_cursor
  } while (cursor)
  return found
}

/** Return all that a roll has in a building, in the order of its flats. */
export async function inBuilding(vote: Vote, building: string): Promise<OnRoll[]> {
  const homes = named((await homesAt(building)).items)
  return rows(await entriesOf(vote, building), homes)
}

/** Return a whole roll, in the order of its flats. */
export async function wholeRoll(vote: Vote): Promise<OnRoll[]> {
  const all = await rows(await entriesOf(vote, null))
  const order = new Intl.Collator('zh', { numeric: true })
  return all.sort((one, other) => order.compare(one.name, other.name))
}

/** Return whether a building or a home is where a vote is held: in its community, or in its grid. After their end, in one's own. */
export function isWithin(code: string, held: string): boolean {
  const grid = buildingOf(code)?.parent
  const place = places.value.some(each => each.parent === held && isOffered(each))
    ? held
    : (account.value?.community ?? held)
  return grid === place || places.value.some(each => each.code === grid && each.parent === place)
}

/** Find entries by a part of an address or of a name. What is looked for is personal: it goes in the body. */
export async function find(vote: Vote, text: string): Promise<Matches> {
  const isName = text.length > 1 && !NUMBER.test(text)
  const [homes, people] = await Promise.all([
    api.post('/homes/search', { address: text }),
    isName ? api.post('/people/search', { name: text }) : null,
  ])
  await learnBuildingsOf(homes.items.map(({ code }) => code))
  const known = named(homes.items.filter(({ code }) => isWithin(code, vote.place)))
  const others = [
    ...new Set(
      (people?.items ?? []).flatMap(({ household }) => (household && !known.has(household) ? [household] : [])),
    ),
  ]
  for (const { items } of await Promise.all(others.slice(0, MOST_HOMES).map(homesAt)))
    for (const home of items) known.set(home.code, home)
  const codes = [...known.keys()]
  const pages = await Promise.all(codes.slice(0, MOST_HOMES).map(home => entriesOf(vote, home)))
  const found = new Map((await rows(pages.flat(), known)).map(each => [each.id, each]))
  const isNamed = ({ electors }: OnRoll): number => Number(electors.includes(text))
  // The first one gets the focus, so it must be the person who was looked for, and not a housemate.
  const items = [...found.values()].sort((one, other) => isNamed(other) - isNamed(one))
  return { items, hasMore: homes.more || codes.length > MOST_HOMES || others.length > MOST_HOMES }
}
