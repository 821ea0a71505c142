/** Shows an incident's whole area in place of its main case's single grid. */
import { shallowReactive } from 'vue'
import { api } from '../api/client'
import { url } from '../api/routes'
import { nameOfCode, readNames } from '../district/names'
import { formatArea, PLACES_IN_ROW } from './area'

const FRESH_MS = 20_000
const areas = shallowReactive(new Map<string, readonly string[]>())
const askedAt = new Map<string, number>()

/** Fetch the places of an incident, and the names that they need. */
export async function loadPlaces(id: string): Promise<readonly string[]> {
  const [{ places }] = await Promise.all([
    api.get(url('/incidents/{incident_id}/public', { incident_id: id })),
    readNames(),
  ])
  if (places.join() !== areas.get(id)?.join()) areas.set(id, places)
  return places
}

/** Return the area if a row is an incident's main case or its order; an ellipsis until it has loaded. */
export function areaOfCase(
  { case_id: id, is_incident }: { case_id?: string | null; is_incident?: boolean },
  most = PLACES_IN_ROW,
): string | undefined {
  if (!is_incident || !id) return undefined
  if (Date.now() - (askedAt.get(id) ?? 0) > FRESH_MS) {
    askedAt.set(id, Date.now())
    loadPlaces(id).catch(() => {})
  }
  const places = areas.get(id)
  return places ? formatArea(places, nameOfCode, most) : '…'
}
