import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { Resident } from '../../naming/residents'

export type Elector = Resident

const MOST_IN_A_HOME = 100

/** Return whether somebody is on a roll. Masks can hide a child of that home; the server has the last word. */
export async function isOnRoll(rollId: string, { household: place, name }: Resident): Promise<boolean> {
  const entries = await api.get(url('/rolls/{roll_id}/entries', { roll_id: rollId }, { place, limit: MOST_IN_A_HOME }))
  return entries.items.some(({ electors }) => electors.includes(name))
}

/** Return an elector with the full name. The look at it is recorded with its reason, and the elector can see that. */
export async function revealed(elector: Elector, reason: string): Promise<Elector> {
  const { name } = await api.post(url('/people/{person_id}/reveal', { person_id: elector.account }), {
    fields: ['name'],
    reason,
  })
  return { ...elector, name: name ?? elector.name }
}
