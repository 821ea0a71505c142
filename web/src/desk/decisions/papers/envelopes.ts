import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { RollEntryPage, RollEntryView } from '../../../api/types'
import { nameOf } from '../../../words/words'
import { buildingOf } from '../../people/found'

/** A named slip of an open vote: its entitlement, and its flats and voters in words. */
export interface Envelope {
  id: string
  name: string
}

const AT_ONCE = 100

/** Return the envelopes of these entitlements, in the order of the roll. */
export async function envelopesOf(rollId: string, ids: readonly string[]): Promise<Envelope[]> {
  const wanted = new Set(ids)
  const found: RollEntryView[] = []
  let cursor: string | null = ''
  while (cursor !== null && found.length < wanted.size) {
    const page: RollEntryPage = await api.get(
      url('/rolls/{roll_id}/entries', { roll_id: rollId }, { limit: AT_ONCE, cursor: cursor || null }),
    )
    found.push(...page.items.filter(({ entitlement_id }) => wanted.has(entitlement_id)))
    cursor = page.next_cursor
  }
  const buildings = new Set(found.flatMap(({ places }) => places.map(code => buildingOf(code)?.code ?? code)))
  const names = new Map<string, string>()
  for (const place of buildings)
    for (const home of (await api.get(url('/homes', { place }))).items) names.set(home.code, nameOf(home))
  return found.map(({ entitlement_id, places, electors, organisations }) => ({
    id: entitlement_id,
    name: [...places.map(code => names.get(code)), ...electors, ...organisations].filter(Boolean).join(' '),
  }))
}
