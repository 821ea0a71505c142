import { computed, type ComputedRef } from 'vue'
import { useQuery, type Query } from '../../../api/query'
import { url } from '../../../api/routes'
import type { AssemblyMember, Counts, RepresentativeRegister } from '../../../api/types'
import { hasEnoughRepresentatives } from './quorum'

export type Electorate = 'representatives' | 'households' | 'adults'

/** A number of eligible voters entered by hand. `number` excludes the committee's `officers`. Stored in drafts. */
export interface ManualCounts {
  /** Whether the user has chosen to override the register. */
  isTyped: boolean
  number: number | ''
  officers: number | ''
  /** Why the numbers contradict the register. The user must then also tick `confirmed`. */
  reason: string
  confirmed: boolean
}

export const EMPTY_MANUAL_COUNTS: ManualCounts = {
  isTyped: false,
  number: '',
  officers: '',
  reason: '',
  confirmed: false,
}

export const readRegister = (): Query<RepresentativeRegister> => useQuery(() => '/representatives')

/** Count all members (`m`) and the representatives among them (`reps`). Null for an empty register. */
export const countMembers = (members: AssemblyMember[]): Counts | null =>
  members.length ? { m: members.length, reps: members.filter(({ seat }) => seat === 'representative').length } : null

/** Load the current counts from the register or the roster: undefined while loading, null if it is empty. */
export function useRegisteredCounts(electorate: () => Electorate): {
  registered: ComputedRef<Counts | null | undefined>
  problem: ComputedRef<Error | null>
} {
  const registerQuery = readRegister()
  const rosterQuery = useQuery(() => url('/rolls/preview', {}))
  const registered = computed(() => {
    const kind = electorate()
    if (kind === 'representatives') {
      if (!registerQuery.data.value) return undefined
      const counts = countMembers(registerQuery.data.value.members)
      return counts?.reps ? counts : null
    }
    const n = rosterQuery.data.value?.[kind]
    if (n === undefined) return undefined
    return n ? { n } : null
  })
  const problem = computed(() => (electorate() === 'representatives' ? registerQuery : rosterQuery).error.value)
  return { registered, problem }
}

/** Convert to the API's counts: all members (`m`) and representatives (`reps`), or residents or households (`n`). */
export function toCounts(electorate: Electorate, { number, officers }: ManualCounts): Counts {
  return electorate === 'representatives'
    ? { m: Number(number) + Number(officers), reps: Number(number) }
    : { n: Number(number) }
}

/** Return whether typed counts disagree with the register. Extra committee members do not: they may live elsewhere. */
export const contradictsRegister = (manual: Counts, registered: Counts): boolean =>
  registered.m ? manual.reps !== registered.reps || manual.m! < registered.m : manual.n !== registered.n

export function hasTooFewRepresentatives(
  electorate: Electorate,
  manual: ManualCounts,
  registered: Counts | null,
): boolean {
  const { m, reps } = registered && !manual.isTyped ? registered : toCounts(electorate, manual)
  return !!m && !hasEnoughRepresentatives(reps!, m)
}

interface ElectorateBody {
  electorate: Electorate
  counts: { n?: number; m?: number; reps?: number }
  counts_reason?: string
  confirmed?: boolean
}

/** Build the request fields. If `counts` is empty, the server uses the register. */
export function electorateBody(
  electorate: Electorate,
  manual: ManualCounts,
  registered: Counts | null | undefined,
): ElectorateBody {
  if (registered && !manual.isTyped) return { electorate, counts: {} }
  const counts = toCounts(electorate, manual)
  const needsReason = registered && contradictsRegister(counts, registered)
  return {
    electorate,
    counts: counts as ElectorateBody['counts'],
    ...(needsReason && { counts_reason: manual.reason, confirmed: manual.confirmed }),
  }
}
