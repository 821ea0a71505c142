import type { Founding, PremisesUse, ReorganisationPlan, ReorganisationPlanGiven } from '../../api/types'

/**
 * A reorganisation plan's form values. `fates`, `posts` and `rooms` hold destinations: `move X` (goes to place X),
 * `end X` (dissolved, and succeeded by X), `department X` (goes to department X), or '' (unchanged).
 */
export interface PlanFields {
  title: string
  effective_on: string
  /** The codes of the affected communities and street offices. */
  units: string[]
  /** New units. `sort` is `COMMUNITY`, `OFFICE` or, for a grid, its community's code. */
  founded: (Pick<Founding, 'code' | 'name_zh' | 'name_en'> & { sort: string })[]
  /** Where each place moves, or which place succeeds it, by place code. */
  fates: Record<string, string>
  /** New names, by place code. */
  names: Record<string, { name_zh: string; name_en: string }>
  /** Where each member of staff goes, by account ID. */
  posts: Record<string, string>
  secretaries: string[]
  /** Where premises go, by listing ID. `uses` has their new purpose. */
  rooms: Record<string, string>
  uses: Record<string, string>
  /** Pool the units' money and divide it by their grids afterwards. */
  pooled: boolean
}

// Values of a new unit's `sort`. The leading space keeps them apart from community codes.
export const COMMUNITY = ' community'
export const OFFICE = ' office'

/** Whether a place has staff, premises and money of its own. */
export const isUnit = ({ tier }: { tier: string }): boolean => tier === 'street' || tier === 'community'

/** For the verb `move`, turn `{ a: 'move b', c: 'end d' }` into `[['a', 'b']]`. */
const targetsForVerb = (choices: Record<string, string>, verb: string): [string, string][] =>
  Object.entries(choices).flatMap(([key, choice]) =>
    choice.startsWith(`${verb} `) ? [[key, choice.slice(verb.length + 1)]] : [],
  )

export function toPlanFields(
  title: string,
  effective_on: string,
  units: string[],
  plan?: ReorganisationPlan | null,
): PlanFields {
  const { founded = [], moved = [], renamed = [], ended = [], staff = [], premises = [], pooled = false } = plan ?? {}
  return {
    title,
    effective_on,
    units,
    founded: founded.map(({ code, name_zh, name_en, community, street_office }) => ({
      code,
      name_zh,
      name_en,
      sort: community ?? (street_office ? OFFICE : COMMUNITY),
    })),
    fates: Object.fromEntries([
      ...moved.map(({ place, to }) => [place, `move ${to}`]),
      ...ended.map(({ place, heir }) => [place, `end ${heir}`]),
    ]),
    names: Object.fromEntries(renamed.map(({ place, ...names }) => [place, names])),
    posts: Object.fromEntries(
      staff.map(each => [
        each.account_id,
        each.department ? `department ${each.department}` : `move ${each.community}`,
      ]),
    ),
    secretaries: staff.filter(({ secretary }) => secretary).map(({ account_id }) => account_id),
    rooms: Object.fromEntries(premises.map(each => [each.listing_id, `move ${each.community}`])),
    uses: Object.fromEntries(premises.map(each => [each.listing_id, each.use ?? ''])),
    pooled,
  }
}

export function toPlanRequest(fields: PlanFields): ReorganisationPlanGiven {
  const { founded, fates, names, posts, secretaries, rooms, uses, pooled } = fields
  return {
    founded: founded.map(({ sort, ...unit }) => ({
      ...unit,
      street_office: sort === OFFICE,
      community: sort === OFFICE || sort === COMMUNITY ? null : sort,
    })),
    moved: targetsForVerb(fates, 'move').map(([place, to]) => ({ place, to })),
    ended: targetsForVerb(fates, 'end').map(([place, heir]) => ({ place, heir })),
    renamed: Object.entries(names).map(([place, each]) => ({ place, ...each })),
    staff: [
      ...targetsForVerb(posts, 'move').map(([account_id, community]) => ({
        account_id,
        community,
        secretary: secretaries.includes(account_id),
      })),
      ...targetsForVerb(posts, 'department').map(([account_id, department]) => ({ account_id, department })),
    ],
    premises: targetsForVerb(rooms, 'move').map(([listing_id, community]) => ({
      listing_id,
      community,
      use: (uses[listing_id] as PremisesUse) || null,
    })),
    pooled,
  }
}
