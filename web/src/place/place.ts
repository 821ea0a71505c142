/** A report's place as it is entered in a form, and its conversion to request fields. */
import { ReportCaseLimits } from '../api/lengths'
import type { PlaceView, Point } from '../api/types'
import { account, isOffered, hasRole, places } from '../session/session'
import { offsetInMetres } from './geolocation'

export interface Home {
  code: string
  name_zh: string
  name_en: string
}

export interface Place {
  /** The chosen grid, or a building in it. Drafts have stored it under this name. */
  grid: string | null
  home: Home | null
  address: string
  point: Point | null
  /** When `point` was read from geolocation; null if it was marked on the map. */
  locatedAt: number | null
}

/** A place in a form that also has words, from which it may be filled in. */
export interface PlaceDraft extends Place {
  text: string
  forOther?: boolean
  /** The building that was filled in. It stays after the reporter removes it, so that it is not filled in again. */
  filledBuilding?: string | undefined
  /** The place that was prefilled by a doorway's QR code. */
  scanned?: { grid: string; address: string }
}

/** Return whether a draft's place is just the building that was filled in from its text. */
export const isBuildingFilled = ({ grid, home, filledBuilding, scanned }: PlaceDraft): boolean =>
  grid === filledBuilding && grid !== scanned?.grid && !home

export const emptyPlace = (): Place => ({ grid: null, home: null, address: '', point: null, locatedAt: null })

/** Within this distance, a position counts as being at a building. */
const BESIDE_M = 100
/** At this distance from every building, a position is outside the district. */
const OUTSIDE_M = 2000

export const findPlace = (code: string | null | undefined): PlaceView | undefined =>
  places.value.find(each => each.code === code)

export const gridOf = (place: PlaceView | undefined): string | null =>
  (place?.tier === 'building' ? place.parent : place?.code) ?? null

export function coordinatesOf(place: PlaceView | undefined): Point | null {
  const { longitude_deg, latitude_deg } = place ?? {}
  return longitude_deg && latitude_deg ? { longitude_deg, latitude_deg } : null
}

function metresTo(point: Point, place: PlaceView): number {
  const there = coordinatesOf(place)
  return there ? Math.hypot(...offsetInMetres(point, there)) : Infinity
}

/** Return the building or grid that is nearest to a position; undefined if none has a position. */
function findNearestPlace(point: Point): PlaceView | undefined {
  const candidates = places.value.filter(place => isOffered(place) && coordinatesOf(place))
  const distances = candidates.map(place => metresTo(point, place))
  return candidates[distances.indexOf(Math.min(...distances))]
}

/** Return what a position is near to: null if that is not known, `outside` if it is not in the district. */
export function locateInDistrict(point: Point): PlaceView | 'outside' | null {
  const nearest = findNearestPlace(point)
  if (!nearest) return null
  return metresTo(point, nearest) > OUTSIDE_M ? 'outside' : nearest
}

/** Return whether a position agrees with a chosen building or grid. */
export function isPointAt(point: Point, chosen: PlaceView): boolean {
  if (chosen.tier === 'building') return !coordinatesOf(chosen) || metresTo(point, chosen) <= BESIDE_M
  const near = locateInDistrict(point)
  return near === null || (near !== 'outside' && gridOf(near) === chosen.code)
}

/** The grids that a grid worker looks after: one, unless a colleague is away. */
export const ownGrids = (): string[] =>
  hasRole('grid_worker') ? [account.value!.grid ?? [], account.value!.further_grids ?? []].flat() : []

/** Return the buildings and grids in which the caller may report, buildings first. */
export function offeredPlaces(): PlaceView[] {
  const own = ownGrids()
  const clerkCommunity = hasRole('clerk') && !hasRole('hotline') && account.value!.community
  const offered = places.value.filter(isOffered)
  const grids = offered.filter(
    ({ tier, code, parent }) =>
      tier === 'grid' && (own.length ? own.includes(code) : !clerkCommunity || parent === clerkCommunity),
  )
  const codes = new Set(grids.map(({ code }) => code))
  return [...offered.filter(({ tier, parent }) => tier === 'building' && codes.has(parent ?? '')), ...grids]
}

/** Sort places: buildings next to `here` first, then the user's building, grid and community. */
export function sortByProximity(among: PlaceView[], here: Point | null, home: string): PlaceView[] {
  const parents = new Map(places.value.map(({ code, parent }) => [code, parent]))
  const ancestry = (code?: string | null): string[] => (code ? [code, ...ancestry(parents.get(code))] : [])
  const homeAncestry = ancestry(home)
  const rankOf = (each: PlaceView): number => {
    const metres = here && each.tier === 'building' ? metresTo(here, each) : Infinity
    // A negative rank puts these before all others, nearest first.
    if (metres <= BESIDE_M) return metres - BESIDE_M - 1
    const shared = homeAncestry.findIndex(code => ancestry(each.code).includes(code))
    return shared < 0 ? homeAncestry.length : shared
  }
  const ranks = new Map(among.map(each => [each, rankOf(each)]))
  return [...among].sort((one, other) => ranks.get(one)! - ranks.get(other)!)
}

/** Return the position to send. A selected place overrides the phone's position. */
export function resolvePoint({ grid, point, locatedAt }: Place): Point | null {
  const chosen = findPlace(grid)
  const isPhoneElsewhere =
    point && locatedAt && (chosen ? !isPointAt(point, chosen) : locateInDistrict(point) === 'outside')
  if (point && !isPhoneElsewhere) return point
  return chosen?.tier === 'building' ? coordinatesOf(chosen) : null
}

/** Return the grid of a place. Without one the server goes by the position, by that of a photo, or by the reporter's home. */
export function resolveGrid({ grid }: Place): string | null {
  const own = ownGrids()
  return gridOf(findPlace(grid)) ?? (own.length === 1 ? own[0]! : null)
}

/** Return the fields of a report that say where it is. */
export function toRequestFields(place: Place) {
  const chosen = findPlace(place.grid)
  const grid = resolveGrid(place)
  const point = resolvePoint(place)
  const building = chosen?.tier === 'building' ? chosen : null
  const address = fullAddress(place.home ?? building, place.address.trim())
  return {
    ...(grid && { grid }),
    ...(building && { building: building.code }),
    ...(place.home && { household: place.home.code }),
    ...(point && { point }),
    ...(address && { address }),
  }
}

/** Prefix the selected place's name. The server does so too, but not while its registry is down. */
function fullAddress(chosen: Pick<Home, 'name_zh'> | null, typed: string): string {
  const combined = chosen && !typed.includes(chosen.name_zh) ? `${chosen.name_zh} ${typed}`.trim() : typed
  return combined.length > ReportCaseLimits.address.maxlength ? typed : combined
}
