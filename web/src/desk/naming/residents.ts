import { api } from '../../api/client'
import { url } from '../../api/routes'
import { nameOf } from '../../words/words'
import { buildingOf } from '../people/found'
import { nameAndAddress } from './typed'

/** Somebody who lives here. The name is masked until it has been revealed for publication. */
export interface Resident {
  account: string
  name: string
  household: string
  home: string
  building: string
  bornIn: number
}

/** The registry answers with so many at most. */
const MOST_FOUND = 50

/** Find residents by a name, which a building or a flat may follow. */
export async function findResidents(typed: string): Promise<{ items: Resident[]; hasMore: boolean }> {
  const { items } = await api.post('/people/search', nameAndAddress(typed))
  const people = items.filter(({ household }) => household)
  const places = new Set(people.map(({ household }) => buildingOf(household!)?.code ?? household!))
  const homes = (await Promise.all([...places].map(place => api.get(url('/homes', { place }))))).flatMap(
    each => each.items,
  )
  const residents = people.map(({ person_id, name, household, born_in }) => ({
    account: person_id,
    name,
    household: household!,
    home: nameOf(homes.find(({ code }) => code === household)),
    building: nameOf(buildingOf(household!)),
    bornIn: born_in,
  }))
  const order = new Intl.Collator('zh', { numeric: true })
  return {
    items: residents.sort((one, other) => order.compare(one.home, other.home)),
    hasMore: items.length >= MOST_FOUND,
  }
}
