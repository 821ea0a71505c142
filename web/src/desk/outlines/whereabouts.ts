import { inChinese } from '../../words/words'
// Cities that anybody knows: the capitals of provinces, and others where those are far apart.
import CITIES from './cities.json'
import { t } from './words'

const KM_PER_DEG = 111.2
const NEAR_KM = 20

/** Return where a position lies, in the words of somebody who reads no coordinates: 太原以东约90公里. */
export function whereabouts(longitude: number, latitude: number): string {
  const across = KM_PER_DEG * Math.cos((latitude * Math.PI) / 180)
  const { city, east, north, km } = CITIES.map(({ zh, en, longitude: x, latitude: y }) => {
    const [east, north] = [(longitude - x) * across, (latitude - y) * KM_PER_DEG]
    return { city: inChinese() ? zh : en, east, north, km: Math.hypot(east, north) }
  }).reduce((one, other) => (other.km < one.km ? other : one))
  if (km < NEAR_KM) return t.near(city)
  const eighth = (Math.round(Math.atan2(east, north) / (Math.PI / 4)) + 8) % 8
  return t.away(city, t.directions[eighth]!, Math.round(km / 10) * 10)
}
