/** Prefills a resident's address when their text mentions their own home and no other place. */
import { buildingNumbers } from './address'
import { isBuildingFilled, type Home, type PlaceDraft } from './place'

export interface HomeDraft extends PlaceDraft {
  /** The household that was filled in. It stays after the reporter removes it, so that it is not filled in again. */
  filledHome: string | null
}

const OWN_HOME = /我们?家|家里|屋里|\b(my|our) (home|flat|apartment)\b/i
const OTHER_HOME = /不[是在]我们?家|家里?人|家乡|([他她]们?|[人居妈爸])的?[家屋]里/g

export const mentionsOwnHome = (text: string): boolean => OWN_HOME.test(text.replace(OTHER_HOME, ' '))

const isHomePrefilled = ({ home, filledHome }: HomeDraft): boolean => !!home && home.code === filledHome

/** Return whether a draft names only other buildings. Without `named` from the server, compare building numbers. */
function mentionsOtherBuilding({ text, address }: HomeDraft, own: Home, named: readonly Home[]): boolean {
  if (named.length) return !named.some(({ code }) => code === own.code)
  const numbers = buildingNumbers(`${address} ${text}`)
  return numbers.length > 0 && !buildingNumbers(own.name_zh).some(each => numbers.includes(each))
}

/** Return what changes in a draft, given the reporter's building and household, and the places that it names. */
export function homeChanges(
  draft: HomeDraft,
  [building, home]: Home[],
  named: readonly Home[] = [],
): Partial<HomeDraft> | null {
  const isElsewhere = !mentionsOwnHome(draft.text) || (building && mentionsOtherBuilding(draft, building, named))
  if (isElsewhere) return isHomePrefilled(draft) ? { grid: null, home: null, filledHome: null } : null
  const isOwnBuilding = isBuildingFilled(draft) && draft.grid === building?.code
  const isMarkedOnMap = draft.point && !draft.locatedAt
  const isChosen = (draft.grid && !isOwnBuilding) || draft.address.trim() || isMarkedOnMap
  return building && home && !isChosen && !draft.filledHome
    ? { grid: building.code, home, filledHome: home.code }
    : null
}
