import type { Point } from '../api/types'
import { words } from '../words/words'

/** Ask where this device is; null where it does not know or may not say. */
export function whereAmI(): Promise<Point | null> {
  if (!navigator.geolocation) return Promise.resolve(null)
  return new Promise(resolve =>
    navigator.geolocation.getCurrentPosition(
      ({ coords }) => resolve({ longitude_deg: coords.longitude, latitude_deg: coords.latitude }),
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
