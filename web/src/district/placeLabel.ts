/** What screens call the place of a case, at any level: 青石镇 › 柳树湾村, 全区 or 地点不明. */
import { computed } from 'vue'
import type { PlaceView } from '../api/types'
import { isOffered, places } from '../session/session'
import { nameOf } from '../words/words'
import { nameAt } from './history'
import { communities, readNames, streetPlaces } from './names'
import { t } from './words'

export const UNKNOWN_PLACE = 'unknown'

/** All places by code. Qualifiers are removed, because a label names the street anyway. */
const placesByCode = computed(
  () =>
    new Map(
      [...places.value, ...communities.value, ...streetPlaces.value].map(each => [
        each.code,
        { ...each, qualifier: '' },
      ]),
    ),
)
const gridCounts = computed(() => {
  const counts = new Map<string | null, number>()
  for (const { tier, parent } of places.value.filter(isOffered))
    if (tier === 'grid') counts.set(parent, (counts.get(parent) ?? 0) + 1)
  return counts
})

export const districtCode = computed(() => (streetPlaces.value[0] ?? communities.value[0])?.parent ?? undefined)

/** Return a place and those above it, from its street down, without the district. */
export function listPath(code: string | null | undefined): PlaceView[] {
  const place = placesByCode.value.get(code ?? '')
  return place ? [...listPath(place.parent), place] : []
}

/** Return whether a place is its community's only grid, and so no narrower than that. */
export const isOnlyGrid = ({ tier, parent }: PlaceView): boolean =>
  tier === 'grid' && gridCounts.value.get(parent) === 1

/**
 * Return a place's label, with the names that were valid at the time `at`. Under a street it includes the parent, as in
 * 青石镇 › 柳树湾村, since village names repeat. A building stands alone, and a community's only grid is left out.
 */
export function placeLabel(code: string, at?: string): string {
  if (code === UNKNOWN_PLACE) return t.unknownPlace
  if (code === districtCode.value) return t.wholeDistrict
  const path = listPath(code)
  if (!path.length) {
    // The places may not have loaded yet.
    void readNames()
    return '…'
  }
  const showsParent = path[0]!.tier === 'street' && path[path.length - 1]!.tier !== 'building'
  const shown = showsParent ? path.filter(each => !isOnlyGrid(each)).slice(-2) : path.slice(-1)
  return shown.map(each => (at ? nameAt(each, at) : nameOf(each))).join(' › ')
}

/** Return a place's label with every level above it, for a crew that has to find it. */
export const fullPlaceLabel = (code: string): string =>
  [...new Set(listPath(code).map(each => nameOf(each)))].join(' ') || placeLabel(code)
