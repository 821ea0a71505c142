import type { Point } from '../api/types'
import { words } from '../words/words'

/** Grids lie about 400 m apart. A phone that may only tell its approximate position is off by kilometres. */
const ACCURATE_M = 100
/** Some phones answer with the last position that they had, however old. */
const FRESH_MS = 120_000

const counts = ({ coords, timestamp }: GeolocationPosition): boolean =>
  coords.accuracy <= ACCURATE_M && Date.now() - timestamp <= FRESH_MS

/** Ask where this device is; null where it may not say, or does not know exactly and that matters. */
export function currentPosition({ roughly = false } = {}): Promise<Point | null> {
  if (!navigator.geolocation) return Promise.resolve(null)
  return new Promise(resolve =>
    navigator.geolocation.getCurrentPosition(
      found =>
        resolve(
          roughly || counts(found)
            ? { longitude_deg: found.coords.longitude, latitude_deg: found.coords.latitude }
            : null,
        ),
      () => resolve(null),
      { enableHighAccuracy: true, timeout: 15_000, maximumAge: 60_000 },
    ),
  )
}

const METRES_PER_DEGREE = 111_320

/** Return how many metres to the north and to the east `there` is. */
export function offset(here: Point, there: Point): [number, number] {
  const north = (there.latitude_deg - here.latitude_deg) * METRES_PER_DEGREE
  return [
    north,
    (there.longitude_deg - here.longitude_deg) * METRES_PER_DEGREE * Math.cos((here.latitude_deg * Math.PI) / 180),
  ]
}

/** Return how far and in which direction `there` is. */
export function wayTo(here: Point, there: Point): string {
  const [north, east] = offset(here, there)
  const eighth = Math.round(Math.atan2(east, north) / (Math.PI / 4) + 8) % 8
  return words.away(words.metres(Math.hypot(north, east)), words.directions[eighth]!)
}
