/** The place of a report as somebody chooses it, and what is sent of it. */
import { ReportCaseLimits } from '../api/lengths'
import type { PlaceView, Point } from '../api/types'
import { GUESSED } from '../district/title'
import { account, isOffered, hasRole, places } from '../session/session'
import { offset } from './geolocation'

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
  /** When the phone told `point`; null if somebody marked it on the map. */
  locatedAt: number | null
}

export const nowhere = (): Place => ({ grid: null, home: null, address: '', point: null, locatedAt: null })

/** A position so near to a building may be at its door. */
const BESIDE_M = 100
/** A position so far from every building is not in the district. */
const OUTSIDE_M = 2000

export const placeOf = (code: string | null | undefined): PlaceView | undefined =>
  places.value.find(each => each.code === code)

export const gridOf = (place: PlaceView | undefined): string | null =>
  (place?.tier === 'building' ? place.parent : place?.code) ?? null

function positionOf(place: PlaceView | undefined): Point | null {
  const { longitude_deg, latitude_deg } = place ?? {}
  return longitude_deg && latitude_deg ? { longitude_deg, latitude_deg } : null
}

function metresTo(point: Point, place: PlaceView): number {
  const there = positionOf(place)
  return there ? Math.hypot(...offset(point, there)) : Infinity
}

/** Return the building or grid that is nearest to a position; undefined if none has a position. */
function nearest(point: Point): PlaceView | undefined {
  let [found, least] = [undefined as PlaceView | undefined, Infinity]
  for (const each of places.value) {
    const metres = metresTo(point, each)
    if (metres < least && isOffered(each)) [found, least] = [each, metres]
  }
  return found
}

/** Return what a position is near to: null if that is not known, `outside` if it is not in the district. */
export function surroundings(point: Point): PlaceView | 'outside' | null {
  const found = nearest(point)
  return found ? (metresTo(point, found) > OUTSIDE_M ? 'outside' : found) : null
}

/** Return whether a position agrees with a chosen building or grid. */
export function fits(point: Point, chosen: PlaceView): boolean {
  if (chosen.tier === 'building') return !positionOf(chosen) || metresTo(point, chosen) <= BESIDE_M
  const near = surroundings(point)
  return near === null || (near !== 'outside' && gridOf(near) === chosen.code)
}

/** The grids that a grid worker looks after: one, unless a colleague is away. */
export const ownGrids = (): string[] =>
  hasRole('grid_worker') ? [account.value!.grid ?? [], account.value!.further_grids ?? []].flat() : []

/** Return the buildings and grids in which the caller may report, buildings first. */
export function offeredPlaces(): PlaceView[] {
  const [own, community] = [ownGrids(), hasRole('clerk') && !hasRole('hotline') && account.value!.community]
  const offered = places.value.filter(isOffered)
  const grids = offered.filter(
    ({ tier, code, parent }) =>
      tier === 'grid' && (own.length ? own.includes(code) : !community || parent === community),
  )
  const codes = new Set(grids.map(({ code }) => code))
  return [...offered.filter(({ tier, parent }) => tier === 'building' && codes.has(parent ?? '')), ...grids]
}

/** Return places in the order of a finder: those beside a position, then the home's, its grid's and its community's. */
export function nearFirst(among: PlaceView[], here: Point | null, home: string): PlaceView[] {
  const parents = new Map(places.value.map(({ code, parent }) => [code, parent]))
  const lineOf = (code?: string | null): string[] => (code ? [code, ...lineOf(parents.get(code))] : [])
  const own = lineOf(home)
  const rankOf = (each: PlaceView): number => {
    const metres = here && each.tier === 'building' ? metresTo(here, each) : Infinity
    if (metres <= BESIDE_M) return metres - BESIDE_M - 1
    const shared = own.findIndex(code => lineOf(each.code).includes(code))
    return shared < 0 ? own.length : shared
  }
  const ranks = new Map(among.map(each => [each, rankOf(each)]))
  return [...among].sort((one, other) => ranks.get(one)! - ranks.get(other)!)
}

/** Return the position that counts: what was chosen beats where the phone is. */
export function pointOf({ grid, point, locatedAt }: Place): Point | null {
  const chosen = placeOf(grid)
  const isOff = point && locatedAt && (chosen ? !fits(point, chosen) : surroundings(point) === 'outside')
  return (!isOff && point) || (chosen?.tier === 'building' ? positionOf(chosen) : null)
}

/** Return the grid of a place. Without one the system goes by the position, by that of a photo, or by the reporter's home. */
export function gridIn({ grid }: Place): string | null {
  const own = ownGrids()
  return gridOf(placeOf(grid)) ?? (own.length === 1 ? own[0]! : null)
}

/** Return the fields of a report that say where it is. */
export function fieldsOf(place: Place) {
  const [chosen, grid, point] = [placeOf(place.grid), gridIn(place), pointOf(place)]
  const building = chosen?.tier === 'building' ? chosen : null
  const address = addressWith(place.home ?? building, place.address.trim())
  return {
    ...(grid && { grid }),
    ...(building && { building: building.code }),
    ...(place.home && { household: place.home.code }),
    ...(point && { point }),
    ...(address && { address }),
  }
}

/** The system names the chosen place too, but takes a report without doing so while its register is away. */
function addressWith(chosen: Pick<Home, 'name_zh'> | null, typed: string): string {
  const whole = chosen && !typed.includes(chosen.name_zh) ? `${chosen.name_zh} ${typed}`.trim() : typed
  return whole.length > ReportCaseLimits.address.maxlength ? typed : whole
}

/** Return an address which tells its readers not to trust the grid. */
export const withDoubt = (address = ''): string =>
  address.endsWith(GUESSED)
    ? address
    : `${address.slice(0, ReportCaseLimits.address.maxlength - GUESSED.length - 1)} ${GUESSED}`.trim()
