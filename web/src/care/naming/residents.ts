import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { PersonView } from '../../api/types'
import { findBuilding } from '../../place/buildingOfHome'
import { nameOf } from '../../words/words'
import { isAddress, splitNameAndAddress } from './query'

/** A search result. Only a clerk gets the full name at once. */
export interface Resident {
  /** The person's id. */
  account: string
  name: string
  /** The flat's place code. `home` and `building` are names for display. */
  household: string
  home: string
  building: string
  bornIn: number
}

/** The server's limit for one search. */
const MAX_RESULTS = 50

/** An address that fits more flats than this has to be narrowed. */
const MAX_FLATS = 5

type Found = { items: Pick<PersonView, 'person_id' | 'name' | 'household' | 'born_in'>[]; hasMore: boolean }

async function findByName(query: string): Promise<Found> {
  const { items } = await api.post('/people/search', splitNameAndAddress(query))
  return { items, hasMore: items.length >= MAX_RESULTS }
}

async function findByFlat(address: string): Promise<Found> {
  const flats = (await api.post('/homes/search', { address })).items.filter(({ tier }) => tier === 'household')
  const homes = await Promise.all(
    flats.slice(0, MAX_FLATS).map(({ code }) => api.get(url('/homes/details', { place: code }))),
  )
  return { items: homes.flatMap(home => home.members ?? []), hasMore: flats.length > MAX_FLATS }
}

/** Find residents by flat, or by name, optionally followed by a building or flat. */
export async function findResidents(query: string): Promise<{ items: Resident[]; hasMore: boolean }> {
  const { items, hasMore } = await (isAddress(query) ? findByFlat(query.trim()) : findByName(query))
  const people = items.filter(({ household }) => household)
  const places = new Set(people.map(({ household }) => findBuilding(household!)?.code ?? household!))
  const homes = (await Promise.all([...places].map(place => api.get(url('/homes', { place }))))).flatMap(
    page => page.items,
  )
  const residents = people.map(({ person_id, name, household, born_in }) => ({
    account: person_id,
    name,
    household: household!,
    home: nameOf(homes.find(({ code }) => code === household)),
    building: nameOf(findBuilding(household!)),
    bornIn: born_in,
  }))
  const collator = new Intl.Collator('zh', { numeric: true })
  return {
    items: residents.sort((a, b) => collator.compare(a.home, b.home)),
    hasMore,
  }
}
