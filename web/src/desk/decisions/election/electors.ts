import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { Resident } from '../../../care/naming/residents'

export type Elector = Resident

const MAX_ENTRIES_PER_HOME = 100

/** Return whether a resident is on a roll. Masked names can match a housemate, so the server checks again. */
export async function isOnRoll(rollId: string, { household: place, name }: Resident): Promise<boolean> {
  const entries = await api.get(
    url('/rolls/{roll_id}/entries', { roll_id: rollId }, { place, limit: MAX_ENTRIES_PER_HOME }),
  )
  return entries.items.some(({ electors }) => electors.includes(`${[...name][0]}*`))
}

/** Return the elector with their full name. The access and its reason are logged, and visible to the elector. */
export async function revealName(elector: Elector, reason: string): Promise<Elector> {
  const { name } = await api.post(url('/people/{person_id}/reveal', { person_id: elector.account }), {
    fields: ['name'],
    reason,
  })
  return { ...elector, name: name ?? elector.name }
}
