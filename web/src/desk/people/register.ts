import type { HomeDetails, PlaceView } from '../../api/types'
import { buildingLink, householdLink, REGISTER_PATH } from '../../district/links'
import { findBuilding } from '../../place/buildingOfHome'
import { hasRole, places } from '../../session/session'
import { localized, nameOf } from '../../words/words'

/** Community staff can edit their own register. Other roles browse any community, masked. */
export const canEditRegister = (): boolean => hasRole('clerk') || hasRole('committee')

/** Only the service centre sees care needs, empty flats and premises. */
export const canSeeFacts = (): boolean => hasRole('clerk')

/** Trim a form's values and drop the empty ones. */
export function omitBlank(fields: Record<string, string>): Record<string, string> {
  const trimmed = Object.entries(fields).map(([name, value]) => [name, value.trim()])
  return Object.fromEntries(trimmed.filter(([, value]) => value))
}

/** Return the community that a home is in today; its code does not say so once its grid has moved. */
export const findCommunityCode = (home: string): string | undefined =>
  places.value.find(({ code }) => code === findBuilding(home)?.parent)?.parent ?? undefined

/** Strip the name of the place above from a name: `四矿小区1号楼1单元101` becomes `1单元101`. */
export const shortName = (name: string, above: string): string =>
  (name.startsWith(above) && name.slice(above.length).replace(/^[\s,，]+/, '')) || name

const BUILDING_NUMBER = /([a-z]?\d+(-\d+)?|[a-z])(号楼|栋|幢|座|号)$|, building .+$/i

/** Return the estate 小区 that a building's name begins with, or else the name of its grid. */
export function estateOf(building: PlaceView): string {
  const name = nameOf(building)
  const estate = name.replace(BUILDING_NUMBER, '').trim()
  return estate && estate !== name ? estate : nameOf(places.value.find(({ code }) => code === building.parent))
}

/** An estate has no code, so its address names one of its buildings. */
export const ESTATE_PREFIX = 'estate/'

export const findPlaceAbove = ({ path }: HomeDetails, tier: string): HomeDetails['path'][number] | undefined =>
  path.find(each => each.tier === tier)

/** Return the breadcrumbs from the estate down to a building or a household. */
export function listSteps(details: HomeDetails): { name: string; to: string }[] {
  const [building, household] = [findPlaceAbove(details, 'building'), findPlaceAbove(details, 'household')]
  if (!building) return []
  const [name, place] = [localized(building.name), findBuilding(building.code)]
  const estate = place ? estateOf(place) : ''
  return [
    ...(estate ? [{ name: estate, to: `${REGISTER_PATH}#${ESTATE_PREFIX}${building.code}` }] : []),
    { name: shortName(name, estate), to: buildingLink(building.code) },
    ...(household ? [{ name: shortName(localized(household.name), name), to: householdLink(household.code) }] : []),
  ]
}
