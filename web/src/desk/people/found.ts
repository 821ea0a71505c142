import { api } from '../../api/client'
import type { Homes, PersonPage, PlaceView } from '../../api/types'
import { hasRole, places } from '../../session/session'
import { nameOf } from '../../words/words'
import type { Row } from '../Rows.vue'
import { t } from './words'

const DIGITS = { phone: [7, 14], id_number: [15, 18] } as const
const NUMBER = /^[+\d\s-]+[xX]?$/
/** A passport or a permit. Those of digits alone are shorter than a mobile or a landline with its area code. */
const DOCUMENT = /^(?=(\D*\d){4})(?=.*[a-z])[a-z\d]{5,14}$|^\d{7,9}$|^[1-9]\d{9}$/i

/** Whoever keeps the records of a community searches and changes them; others look at any community, behind masks. */
export const isKeeper = (): boolean => hasRole('clerk') || hasRole('committee')

/** What is found: homes by their address, people by their name or a number. */
export interface Found {
  homes: Row[]
  people: Row[]
  /** There are more homes like this. */
  hasMore: boolean
}

/** Return what somebody may be known by. A number of a few digits, such as `1-2-101`, is an address. */
function kindOf(text: string): 'phone' | 'id_number' | 'address' | 'words' {
  if (DOCUMENT.test(text)) return 'id_number'
  const digits = text.replace(/\D/g, '').length
  if (NUMBER.test(text))
    for (const kind of ['phone', 'id_number'] as const)
      if (digits >= DIGITS[kind][0] && digits <= DIGITS[kind][1]) return kind
  return NUMBER.test(text) ? 'address' : 'words'
}

export const homeRows = ({ items }: Homes): Row[] =>
  items.map(each => ({
    key: each.code,
    name: nameOf(each),
    hint: each.residents === null ? t.tiers[each.tier]! : each.residents ? t.count(each.residents) : t.nobodyHome,
  }))

export const personRows = ({ items }: PersonPage): Row[] =>
  items.map(each => ({
    key: each.person_id,
    name: each.name,
    hint: [t.born(each.born_in), each.relation && t.relations[each.relation], each.phone].filter(Boolean).join(' · '),
    state: each.died_on ? t.died : each.household ? '' : t.away,
  }))

/** Find homes and people. What is looked for is personal: it goes in the body, never in an address. */
export async function find(text: string): Promise<Found> {
  const kind = kindOf(text)
  const isName = kind === 'words' && text.length > 1
  const [homes, people] = await Promise.all([
    ['address', 'words'].includes(kind) ? api.post('/homes/search', { address: text }) : null,
    isName || !['address', 'words'].includes(kind)
      ? api.post('/people/search', { [isName ? 'name' : kind]: text })
      : null,
  ])
  return { homes: homes ? homeRows(homes) : [], people: people ? personRows(people) : [], hasMore: !!homes?.more }
}

/** The building in which a home is. Its code begins with that of the building. */
/** Return the community that a home is in today; its code does not say so once its grid has moved. */
export const communityOf = (home: string): string | undefined =>
  places.value.find(({ code }) => code === buildingOf(home)?.parent)?.parent ?? undefined

export const buildingOf = (home: string): PlaceView | undefined =>
  places.value.find(({ tier, code }) => tier === 'building' && `${home}-`.startsWith(`${code}-`))
