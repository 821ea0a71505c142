/** The buildings of an incident's area, and which of them are restored. */
import type { PlaceView, PublicIncident } from '../api/types'
import { findPlace, gridOf } from '../place/place'
import { isOffered, places } from '../session/session'
import { t } from './words'

/** Return whether a building or a grid lies in some buildings, grids or communities. */
export function liesIn(place: PlaceView, codes: readonly string[] = []): boolean {
  const grid = gridOf(place)
  return [place.code, grid, findPlace(grid)?.parent].some(code => !!code && codes.includes(code))
}

/** Return the smallest places that can be restored: the area's buildings, and its grids that have none. */
export function listBuildings(incident: PublicIncident): PlaceView[] {
  return (incident.grids ?? [])
    .flatMap(grid => {
      const buildings = places.value.filter(each => each.parent === grid && isOffered(each))
      return buildings.length ? buildings : (findPlace(grid) ?? [])
    })
    .filter(each => liesIn(each, incident.places))
}

/** Return the codes to send for some buildings. A request takes few, so a fully chosen grid is sent as one code. */
export function toCodes(chosen: readonly PlaceView[], area: readonly PlaceView[]): string[] {
  const partlyChosen = new Set(area.filter(each => !chosen.includes(each)).map(gridOf))
  return [...new Set(chosen.map(each => (partlyChosen.has(gridOf(each)) ? each.code : gridOf(each)!)))]
}

/** Return whether a place is restored; undefined if it lies outside the area, or is a grid that is only partly so. */
export function isRestored(incident: PublicIncident, place: PlaceView | undefined): boolean | undefined {
  if (place && liesIn(place, incident.still_affected)) return false
  return place && liesIn(place, incident.restored) ? true : undefined
}

export const isPartlyRestored = ({ state, restored }: PublicIncident): boolean => state === 'open' && !!restored?.length

/** Return whether an incident has resumed, and nobody has given an estimate since. */
export const needsNewEstimate = ({ state, resumed_at, latest }: PublicIncident): boolean =>
  state === 'open' && !!resumed_at && !latest?.estimate

export const formatState = (incident: PublicIncident): string =>
  isPartlyRestored(incident) ? t.partlyRestored : t.states[incident.state]
