import { inChinese } from '../../words/words'
// Well-known cities: provincial capitals, and others where those are far apart.
import CITIES from './cities.json'
import { t } from './words'

const KM_PER_DEG = 111.2
const NEAR_KM = 20

/** Describe a position relative to the nearest well-known city: 太原以东约90公里. */
export function describeLocation(longitude: number, latitude: number): string {
  const kmPerDegEast = KM_PER_DEG * Math.cos((latitude * Math.PI) / 180)
  const { city, east, north, km } = CITIES.map(({ zh, en, longitude: x, latitude: y }) => {
    const [east, north] = [(longitude - x) * kmPerDegEast, (latitude - y) * KM_PER_DEG]
    return { city: inChinese() ? zh : en, east, north, km: Math.hypot(east, north) }
  }).reduce((a, b) => (b.km < a.km ? b : a))
  if (km < NEAR_KM) return t.near(city)
  const compassIndex = (Math.round(Math.atan2(east, north) / (Math.PI / 4)) + 8) % 8
  return t.away(city, t.directions[compassIndex]!, Math.round(km / 10) * 10)
}
