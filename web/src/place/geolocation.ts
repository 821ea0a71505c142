import type { Point } from '../api/types'
import { words } from '../words/words'

/** Grids are about 400 m apart. With only approximate location allowed, a phone is off by kilometres. */
const MAX_ERROR_M = 100
/** Some phones answer with the last position that they had, however old. */
const MAX_AGE_MS = 120_000

const isUsable = ({ coords, timestamp }: GeolocationPosition): boolean =>
  coords.accuracy <= MAX_ERROR_M && Date.now() - timestamp <= MAX_AGE_MS

/** Return the device's position, or null if it is unavailable. An old or inexact one counts only with `roughly`. */
export function currentPosition({ roughly = false } = {}): Promise<Point | null> {
  if (!navigator.geolocation) return Promise.resolve(null)
  return new Promise(resolve =>
    navigator.geolocation.getCurrentPosition(
      position =>
        resolve(
          roughly || isUsable(position)
            ? { longitude_deg: position.coords.longitude, latitude_deg: position.coords.latitude }
            : null,
        ),
      () => resolve(null),
      { enableHighAccuracy: true, timeout: 15_000, maximumAge: 60_000 },
    ),
  )
}

const METRES_PER_DEGREE = 111_320

/** Return how many metres to the north and to the east `there` is. */
export function offsetInMetres(here: Point, there: Point): [number, number] {
  const north = (there.latitude_deg - here.latitude_deg) * METRES_PER_DEGREE
  const east =
    (there.longitude_deg - here.longitude_deg) * METRES_PER_DEGREE * Math.cos((here.latitude_deg * Math.PI) / 180)
  return [north, east]
}

/** Return how far and in which direction `there` is. */
export function formatDirections(here: Point, there: Point): string {
  const [north, east] = offsetInMetres(here, there)
  const octant = Math.round(Math.atan2(east, north) / (Math.PI / 4) + 8) % 8
  return words.away(words.metres(Math.hypot(north, east)), words.directions[octant]!)
}
