import type { PlaceView } from '../api/types'
import { communities, nameOfCode, streetPlaces } from '../district/names'
import { districtCode, isOnlyGrid, listPath, placeLabel, UNKNOWN_PLACE } from '../district/placeLabel'
import { isOffered, places } from '../session/session'
import type { FinderItem } from '../ui/finder/item'
import { nameOf } from '../words/words'
import { t } from './words'

export interface PlaceListing {
  /** The place that was recognised in the report's text. */
  found?: string | undefined
  /** Offers only this place and those in it. */
  within?: string | null | undefined
  withBuildings?: boolean | undefined
}

/** Return a picker's entry for a place, under its street if it has one. */
export const toPlaceItem = (place: PlaceView): FinderItem => ({
  key: place.code,
  name: nameOf(place),
  number: place.number,
  hint: place.tier === 'building' ? nameOfCode(place.parent) : '',
  path: listPath(place.code).flatMap(each => (each.tier === 'street' ? [nameOf(each)] : [])),
})

/** Return the likely choices: the recognised place, other villages with its name, and its town as a whole. */
function listLikely(found: string | undefined): FinderItem[] {
  const path = listPath(found)
  const [street, village] = ['street', 'community'].map(tier => path.find(each => each.tier === tier))
  const namesakes = communities.value.filter(
    each => isOffered(each) && each.code !== village?.code && each.name_zh === village?.name_zh,
  )
  const toItem = (key: string, hint: string): FinderItem => ({ key, name: placeLabel(key), hint })
  return [
    ...(path.length ? [toItem(found!, t.found)] : []),
    ...namesakes.map(({ code }) => toItem(code, t.namesake)),
    ...(street && village ? [toItem(street.code, t.streetAlone)] : []),
  ]
}

/**
 * Return a picker's entries for the place of a case: the likely ones, then "whole district" and "unknown", then every
 * place, grouped under those above it. With `within`, only that place and those inside it are offered.
 */
export function toPlaceItems({ found, within, withBuildings }: PlaceListing = {}): FinderItem[] {
  const tree = [...streetPlaces.value, ...communities.value, ...places.value]
    .filter(each => isOffered(each) && !isOnlyGrid(each) && (withBuildings || each.tier !== 'building'))
    .map(place => {
      const above = listPath(place.parent).filter(each => !isOnlyGrid(each))
      // A street stands first in its own group.
      const groups = place.tier === 'street' ? [place] : above
      const hint = place.tier === 'street' ? t.streetAlone : ''
      return {
        key: place.code,
        name: nameOf(place),
        number: place.number,
        hint,
        path: groups.map(each => nameOf(each)),
      }
    })
  const wide = [
    ...(districtCode.value ? [{ key: districtCode.value, hint: t.noSinglePlace }] : []),
    { key: UNKNOWN_PLACE, hint: t.leadFillsIn },
  ].map(each => ({ ...each, name: placeLabel(each.key) }))
  const all = [...listLikely(found), ...wide, ...tree]
  const isLimited = listPath(within).length > 0
  return isLimited ? all.filter(({ key }) => listPath(key).some(({ code }) => code === within)) : all
}
