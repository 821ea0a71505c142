/** Finds the buildings and grids that a report's text mentions. */
import { computed } from 'vue'
import { api } from '../api/client'
import { useSearch } from '../api/search'
import type { PlaceView } from '../api/types'
import { places, reloadReferenceData } from '../session/session'

const DEBOUNCE_MS = 500

interface PlaceQuery {
  text: string
  address: string
  /** A building number without an estate is looked up in this grid's estates. */
  near: string | null
}

/** Correct the stored places if the server has found one that is new, or that has gone to another grid. */
function learnChanges(found: readonly PlaceView[]): void {
  const changed = found.filter(each => !places.value.some(old => old.code === each.code && old.parent === each.parent))
  if (!changed.length || !places.value.length) return
  places.value = [...places.value.filter(old => !changed.some(({ code }) => code === old.code)), ...changed]
  void reloadReferenceData()
}

/** Return the matching places, or none if the request fails. */
export async function findPlacesInText(body: PlaceQuery): Promise<readonly PlaceView[]> {
  if (!body.text && !body.address) return []
  const found = await api.post('/reference/places/search', body).catch(() => null)
  if (found) learnChanges(found.items)
  return found?.items ?? []
}

/** Search for the places in a report's text whenever typing pauses. */
export function useNamedPlaces(query: () => PlaceQuery) {
  const serializeQuery = () => JSON.stringify(query())
  const { data } = useSearch(serializeQuery, () => findPlacesInText(query()), DEBOUNCE_MS)
  return computed(() => data.value ?? [])
}
