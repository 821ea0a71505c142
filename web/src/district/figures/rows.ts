// A case can name a wider place than a table lists, such as a street in a table of grids. It then gets an extra row.
import { nameOfCode } from '../names'
import { districtCode, listPath, placeLabel, UNKNOWN_PLACE } from '../placeLabel'
import { figureWords } from './words'

const TIERS_ABOVE: Record<string, string[] | undefined> = {
  street: ['district'],
  community: ['district', 'street'],
  grid: ['district', 'street', 'community'],
}

export const tierOf = (code: string): string | undefined =>
  code === districtCode.value ? 'district' : listPath(code).pop()?.tier

/** Return whether a row's place is wider than the table's scope, or unknown. Such a row is never ranked or drawn. */
export function isAboveLevel(group: string, scope: string): boolean {
  const tiers = TIERS_ABOVE[scope]
  return !!tiers && (group === UNKNOWN_PLACE || tiers.includes(tierOf(group) ?? ''))
}

/** Return the rows at a table's level, and those above it. */
export const splitByLevel = <Row extends { group: string }>(rows: Row[], scope: string): [Row[], Row[]] => [
  rows.filter(({ group }) => !isAboveLevel(group, scope)),
  rows.filter(({ group }) => isAboveLevel(group, scope)),
]

/** Return the name of a place of any level, or of the unknown one. */
export const nameOfPlace = (code: string | null): string =>
  code && isAboveLevel(code, 'community') ? placeLabel(code) : nameOfCode(code)

/**
 * Return the name of a table's row. Ordinary rows are named by `nameAtLevel`. A wider place, such as a community in a
 * table of grids, has only the cases without a narrower place, and its name says so.
 */
export function nameRow(group: string, scope: string, nameAtLevel: (code: string) => string = nameOfPlace): string {
  if (!isAboveLevel(group, scope)) return nameAtLevel(group)
  const name = nameOfPlace(group)
  if (tierOf(group) === 'community') return figureWords.withoutGrid(name)
  return tierOf(group) === 'street' ? figureWords.withoutCommunity(name) : name
}
