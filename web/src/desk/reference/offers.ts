/** The categories that a new district starts with. An upgrade neither adds nor reroutes them without asking. */
import type { CategoryView } from '../../api/types'
import { standardCategories, standardGroups, type StandardCategory } from './categories/standard'

type OwnCategory = Pick<CategoryView, 'code' | 'parent' | 'name_zh' | 'valid_to' | 'department' | 'traits'>

/** A recommended category. It either reroutes the district's category `own`, or is added at the position `place`. */
export type Offer = StandardCategory & { own?: OwnCategory; place?: { parent: string; code?: string } }

/** Return the district's open group for a standard category: the one of that name, or the one with its neighbours. */
function findGroup(existing: readonly OwnCategory[], { parent }: StandardCategory): string | undefined {
  const name = standardGroups.find(each => each.code === parent)?.name_zh
  const neighbours = standardCategories.filter(each => each.parent === parent).map(each => each.code)
  const open = existing.filter(each => !each.valid_to)
  const neighbour = open.find(each => neighbours.includes(each.traits?.resembles ?? ''))
  const groups = open.filter(each => !each.department)
  return (groups.find(each => each.name_zh === name) ?? groups.find(each => each.code === neighbour?.parent))?.code
}

function toOffer(standard: StandardCategory, existing: readonly OwnCategory[], planned: readonly string[]): Offer[] {
  const own = existing.find(each => each.traits?.resembles === standard.code || each.name_zh === standard.name_zh)
  // Districts used to start with disputes at the justice bureau.
  if (own) return standard.kind === 'D' && own.department === 'SFJ' && !own.valid_to ? [{ ...standard, own }] : []
  const parent = findGroup(existing, standard)
  if (!parent) return []
  const isFree = parent === standard.parent && ![...existing.map(each => each.code), ...planned].includes(standard.code)
  const purposes = standard.purposes.filter(each => !existing.some(({ traits }) => traits?.purposes?.includes(each)))
  return [{ ...standard, purposes, place: isFree ? { parent, code: standard.code } : { parent } }]
}

/** Return the offers that reroute a category, or add one that the district neither has nor has `planned`. */
export const availableOffers = (
  existing: readonly OwnCategory[],
  planned: readonly Pick<OwnCategory, 'code' | 'name_zh'>[],
): Offer[] =>
  standardCategories
    .filter(each => each.recommended)
    .flatMap(each =>
      toOffer(
        each,
        existing,
        planned.map(({ code }) => code),
      ),
    )
    .filter(offer => offer.own || !planned.some(each => each.name_zh === offer.name_zh))
