import { ReportCaseLimits } from '../api/lengths'
import type { PlaceView } from '../api/types'

/** Return an address with the building that was chosen in front: a case keeps only its grid. Crews read Chinese. */
export function addressIn(place: PlaceView | undefined, typed: string): string {
  const building = place?.tier === 'building' && !typed.includes(place.name_zh) ? place.name_zh : ''
  const whole = `${building} ${typed.trim()}`.trim()
  return whole.length > ReportCaseLimits.address.maxlength ? typed.trim() : whole
}
