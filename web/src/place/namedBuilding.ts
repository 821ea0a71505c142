/** Fills in the building that a report's words name, where the reporter has given no place. */
import { Problem } from '../api/call'
import { api } from '../api/client'
import type { PlaceView } from '../api/types'
import { account, hasRole, places, reloadReferenceData } from '../session/session'
import { updateEntry, type Entry } from '../storage/store'
import { buildingNumbers } from './address'
import {
  findPlace,
  gridOf,
  isBuildingFilled,
  locateInDistrict,
  offeredPlaces,
  toRequestFields,
  type PlaceDraft,
} from './place'

/**
 * Return the one building that a text names, if it is on offer. `named` is the server's reading, which lags behind the
 * typing and is empty without a network. So whole names count too, and the building must still be in the text.
 * Somebody else may live in any estate, so a report for them needs the whole name.
 */
function findNamedBuilding(draft: PlaceDraft, offered: PlaceView[], named: readonly PlaceView[]): string | null {
  const { text, filledBuilding } = draft
  const numbers = new Set(buildingNumbers(text))
  if (numbers.size > 1) return null
  const isInText = ({ name_zh: name }: PlaceView) =>
    text.includes(name) || (!draft.forOther && buildingNumbers(name).some(each => numbers.has(each)))
  const buildings = offered.filter(({ tier }) => tier === 'building')
  const [found, ...others] =
    [
      buildings.filter(({ name_zh: name }) => text.includes(name)),
      named.filter(each => each.tier === 'building' && isInText(each)),
      buildings.filter(each => each.code === filledBuilding && isInText(each)),
    ].find(each => each.length) ?? []
  return found && !others.length && buildings.some(({ code }) => code === found.code) ? found.code : null
}

/**
 * Return the changes that set a draft's place to the building that its text names, or null. A place that the reporter
 * scanned, chose, marked or typed is kept. Their home grid and the phone's position are replaced, because people report
 * from home what they saw elsewhere.
 */
export function buildingChanges(
  draft: PlaceDraft,
  offered: PlaceView[],
  named: readonly PlaceView[],
): Partial<PlaceDraft> | null {
  const isFilled = isBuildingFilled(draft)
  const isMarkedOnMap = draft.point && !draft.locatedAt
  const isGiven = !isFilled && (draft.grid || draft.address.trim() || isMarkedOnMap)
  // The places are not known yet when a stored draft opens.
  if (isGiven || !offered.length) return null
  const building = findNamedBuilding(draft, offered, named) ?? undefined
  if (building === draft.filledBuilding || (!building && !isFilled)) return null
  return { grid: building ?? null, filledBuilding: building }
}

/** Return the grid in which a building's number without an estate is looked up: where the phone is, or else at home. */
export function gridOfBareNumbers({ point, locatedAt }: PlaceDraft, homeGrid: string | null): string | null {
  const here = point && locatedAt ? locateInDistrict(point) : null
  return here && here !== 'outside' ? gridOf(here) : homeGrid
}

/** Return the places that the server recognises in a draft's text. Throws: Unreachable. */
async function askForNamedPlaces(draft: PlaceDraft): Promise<readonly PlaceView[]> {
  try {
    const hasHome = hasRole('resident') && !account.value?.guest
    const home = hasHome ? (await api.get('/me/home')).items[0] : undefined
    const near = gridOfBareNumbers(draft, account.value?.grid ?? gridOf(findPlace(home?.code)))
    return (await api.post('/reference/places/search', { text: draft.text, address: '', near })).items
  } catch (error) {
    // If the server refuses, the report goes without a building. Without a network it has to wait.
    if (error instanceof Problem) return []
    throw error
  }
}

/**
 * Add the building that its text names to a report in the outbox. The form does this while online, so a report that was
 * written offline may lack it. Throws: Unreachable.
 */
export async function addNamedBuilding({ key, kind, form }: Entry): Promise<void> {
  const draft = form!.said as unknown as PlaceDraft
  if (!['report', 'settle'].includes(kind) || !buildingNumbers(draft.text).length) return
  if (!places.value.length) await reloadReferenceData()
  const named = await askForNamedPlaces(draft)
  const changes = buildingChanges(draft, offeredPlaces(), named)
  if (!changes) return
  // `point: undefined` clears the stored position in case the new fields have none.
  const place = { point: undefined, ...toRequestFields({ ...draft, ...changes }) }
  // Leave the report alone if the user has edited it meanwhile.
  await updateEntry(key, stored =>
    JSON.stringify(stored.form?.said) === JSON.stringify(draft) ? { body: { ...stored.body, ...place } } : {},
  )
}
