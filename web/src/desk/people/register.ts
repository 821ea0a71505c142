import { api } from '../../api/client'
import type { HomeView, PersonView } from '../../api/types'
import { findBuilding } from '../../place/buildingOfHome'
import { hasRole, places } from '../../session/session'
import { localized, nameOf } from '../../words/words'
import type { Row } from '../Rows.vue'
import { t } from './words'

const MIN_PHONE_DIGITS = 7
const MIN_ID_DIGITS = 15
const MAX_ID_DIGITS = 18
const NUMERIC_QUERY = /^[+\d\s-]+[xX]?$/
/** A passport or permit number. All-digit ones are shorter than a mobile number or a landline with its area code. */
const DOCUMENT_NUMBER = /^(?=(\D*\d){4})(?=.*[a-z])[a-z\d]{5,14}$|^\d{7,9}$|^[1-9]\d{9}$/i

/** Community staff can search and edit their own register. Other roles browse any community, masked. */
export const canEditRegister = (): boolean => hasRole('clerk') || hasRole('committee')

/** Only the service centre sees care needs, empty flats and premises. */
export const canSeeFacts = (): boolean => hasRole('clerk')

export interface SearchResults {
  homes: Row[]
  people: Row[]
  /** More homes match than were returned. */
  hasMore: boolean
}

/** Guess what kind of value a query is. A few digits, such as `1-2-101`, are an address. */
function classifyQuery(text: string): 'phone' | 'id_number' | 'address' | 'words' {
  if (DOCUMENT_NUMBER.test(text)) return 'id_number'
  if (!NUMERIC_QUERY.test(text)) return 'words'
  const digits = text.replace(/\D/g, '').length
  if (digits < MIN_PHONE_DIGITS || digits > MAX_ID_DIGITS) return 'address'
  return digits < MIN_ID_DIGITS ? 'phone' : 'id_number'
}

function toHomeRow(home: HomeView): Row {
  const occupancy = home.residents ? t.count(home.residents) : t.nobodyHome
  return { key: home.code, name: nameOf(home), hint: home.residents === null ? t.tiers[home.tier]! : occupancy }
}

function toPersonRow({ person_id, name, born_in, relation, phone, household, home, died_on }: PersonView): Row {
  const hint = [t.born(born_in), relation && t.relations[relation], phone].filter(Boolean).join(' · ')
  const residence = household ? '' : t.away
  return {
    key: person_id,
    name: [name, localized(home)].filter(Boolean).join(' · '),
    hint,
    state: died_on ? t.died : residence,
  }
}

/** Trim a form's values and drop the empty ones. */
export function omitBlank(fields: Record<string, string>): Record<string, string> {
  const trimmed = Object.entries(fields).map(([name, value]) => [name, value.trim()])
  return Object.fromEntries(trimmed.filter(([, value]) => value))
}

/** Search homes and people. The query is personal data, so it goes in the body, never in the URL. */
export async function searchRegister(text: string): Promise<SearchResults> {
  const kind = classifyQuery(text)
  const mayBeAddress = kind === 'address' || kind === 'words'
  const isName = kind === 'words' && text.length > 1
  const mayBePerson = isName || !mayBeAddress
  const [homes, people] = await Promise.all([
    mayBeAddress ? api.post('/homes/search', { address: text }) : null,
    mayBePerson ? api.post('/people/search', { [isName ? 'name' : kind]: text }) : null,
  ])
  return {
    homes: homes?.items.map(toHomeRow) ?? [],
    people: people?.items.map(toPersonRow) ?? [],
    hasMore: !!homes?.more,
  }
}

/** Return the community that a home is in today; its code does not say so once its grid has moved. */
export const findCommunityCode = (home: string): string | undefined =>
  places.value.find(({ code }) => code === findBuilding(home)?.parent)?.parent ?? undefined
