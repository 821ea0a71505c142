import { computed, type ComputedRef } from 'vue'
import { read, type Reading } from '../../../api/answers'
import { url } from '../../../api/routes'
import type { AssemblyMember, Counts, RepresentativeRegister } from '../../../api/types'
import { hasEnoughRepresentatives } from './quorum'

export type Who = 'representatives' | 'households' | 'adults'

/** What a form holds about the number entitled. `number` is without the committee's `officers`. */
export interface Typed {
  isTyped: boolean
  number: number | ''
  officers: number | ''
  reason: string
  confirmed: boolean
}

export const NOTHING_TYPED: Typed = { isTyped: false, number: '', officers: '', reason: '', confirmed: false }

export const readRegister = (): Reading<RepresentativeRegister> => read(() => '/representatives', { isPrivate: true })

/** Return the numbers of a register; null if it is empty. */
export const countsOf = (members: AssemblyMember[]): Counts | null =>
  members.length ? { m: members.length, reps: members.filter(({ seat }) => seat === 'representative').length } : null

/** Read what the register or the roster says today: undefined until it is known, null if there is none. */
export function useRegistered(who: () => Who): {
  registered: ComputedRef<Counts | null | undefined>
  problem: ComputedRef<Error | null>
} {
  const register = readRegister()
  const roster = read(() => url('/rolls/preview', {}))
  const registered = computed(() => {
    const kind = who()
    if (kind === 'representatives') {
      const counts = register.answer.value && countsOf(register.answer.value.members)
      return register.answer.value ? (counts?.reps ? counts : null) : undefined
    }
    const n = roster.answer.value?.[kind]
    return n === undefined ? undefined : n ? { n } : null
  })
  return { registered, problem: computed(() => (who() === 'representatives' ? register : roster).problem.value) }
}

export function typedCounts(who: Who, { number, officers }: Typed): Counts {
  return who === 'representatives'
    ? { m: Number(number) + Number(officers), reps: Number(number) }
    : { n: Number(number) }
}

/** More members than in the register are no contradiction: some of the committee may live elsewhere. */
export const contradicts = (typed: Counts, registered: Counts): boolean =>
  registered.m ? typed.reps !== registered.reps || typed.m! < registered.m : typed.n !== registered.n

/** Return whether no attendance could make a quorum with the numbers of a form. */
export function isUnfit(who: Who, typed: Typed, registered: Counts | null): boolean {
  const { m, reps } = registered && !typed.isTyped ? registered : typedCounts(who, typed)
  return !!m && !hasEnoughRepresentatives(reps!, m)
}

interface Body {
  electorate: Who
  counts: { n?: number; m?: number; reps?: number }
  counts_reason?: string
  confirmed?: boolean
}

/** Return the fields of a request. Without counts, the system takes them from the register. */
export function bodyOf(who: Who, typed: Typed, registered: Counts | null | undefined): Body {
  if (registered && !typed.isTyped) return { electorate: who, counts: {} }
  const counts = typedCounts(who, typed)
  const isUnusual = registered && contradicts(counts, registered)
  return {
    electorate: who,
    counts: counts as Body['counts'],
    ...(isUnusual && { counts_reason: typed.reason, confirmed: typed.confirmed }),
  }
}
