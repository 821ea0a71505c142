import type { Point } from '../api/types'
import { isInsideWechat } from '../lib/capabilities'

/** Return the address that opens a position in the phone's own map. WeChat follows no `geo:` link. */
export const mapLink = ({ longitude_deg: east, latitude_deg: north }: Point): string =>
  isInsideWechat
    ? `https://uri.amap.com/marker?position=${east},${north}&coordinate=wgs84`
    : `geo:${north},${east}?q=${north},${east}`
