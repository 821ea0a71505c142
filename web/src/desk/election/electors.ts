import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { PersonView } from '../../api/types'
import { nameOf } from '../../words/words'

/** Somebody on a roll. The name is masked until it has been revealed for publication. */
export interface Elector {
  account: string
  name: string
  home: string
  bornIn: number
}

export interface FoundElectors {
  items: Elector[]
  /** There are more of this name. */
  hasMore: boolean
}

const MOST_FOUND = 12
const MOST_IN_A_HOME = 100

async function onRoll(rollId: string, person: PersonView): Promise<Elector[]> {
  const place = person.household!
  const [entries, homes] = await Promise.all([
    api.get(url('/rolls/{roll_id}/entries', { roll_id: rollId }, { place, limit: MOST_IN_A_HOME })),
    api.get(url('/homes', { place })),
  ])
  if (!entries.items.some(({ electors }) => electors.includes(person.name))) return []
  const home = nameOf(homes.items.find(({ code }) => code === place))
  return [{ account: person.person_id, name: person.name, home, bornIn: person.born_in }]
}

/** Find those of a name whose home is on a roll. Masks can hide a child of that home; the server has the last word. */
export async function findElectors(rollId: string, name: string): Promise<FoundElectors> {
  const people = (await api.post('/people/search', { body: { name } })).items.filter(({ household }) => household)
  const found = await Promise.all(people.slice(0, MOST_FOUND).map(each => onRoll(rollId, each)))
  return { items: found.flat(), hasMore: people.length > MOST_FOUND }
}

/** Return an elector with the full name. The look at it is recorded with its reason, and the elector can see that. */
export async function revealed(elector: Elector, reason: string): Promise<Elector> {
  const { name } = await api.post(url('/people/{person_id}/reveal', { person_id: elector.account }), {
    body: { fields: ['name'], reason },
  })
  return { ...elector, name: name ?? elector.name }
}
