import { listPath, placeLabel } from '../../district/placeLabel'
import { nameOf } from '../../words/words'

/** Return a community's name without that of its street. */
export function communityName(code: string): string {
  const place = listPath(code).pop()
  return place ? nameOf(place) : placeLabel(code)
}
