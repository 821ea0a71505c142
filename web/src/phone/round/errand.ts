import { isTooShort } from '../../api/limits'
import { TakeErrandLimits } from '../../api/lengths'
import type { ErrandView } from '../../api/types'
import { dayOf, moment } from '../../words/time'
import { t } from './words'

/** An authorisation as it is typed; papers stand one to a line. */
export interface Terms {
  household: string | null
  about: string
  scope: string
  deputy: string
  until: string
  originals: string
  copies: string
}

/** What the day's list knows of an errand, and with a network all of it. */
export type Known = Pick<
  ErrandView,
  'commitment_id' | 'state' | 'household' | 'address' | 'about' | 'due_on' | 'errand'
> &
  Partial<ErrandView>

export const linesOf = (typed: string): string[] =>
  typed
    .split('\n')
    .map(line => line.trim())
    .filter(Boolean)

export const termsOf = ({ household, about, due_on: until, errand }: Known): Terms => ({
  household,
  about,
  until,
  scope: errand.scope,
  deputy: errand.deputy,
  originals: errand.originals.join('\n'),
  copies: errand.copies.join('\n'),
})

/** Return the terms as the system takes them. */
export const bodyOf = ({ household, about, scope, deputy, until, originals, copies }: Terms) => ({
  household: household!,
  about: about.trim(),
  scope: scope.trim(),
  deputy: deputy.trim(),
  until,
  originals: linesOf(originals),
  copies: linesOf(copies),
})

/** Return the labels of the fields that are still to be filled in. */
export const missingIn = ({ household, about, scope, deputy, until }: Terms): string[] =>
  [
    !household && t.home,
    isTooShort(about, TakeErrandLimits.about) && t.matter,
    isTooShort(scope, TakeErrandLimits.scope) && t.scope,
    isTooShort(deputy, TakeErrandLimits.deputy) && t.deputy,
    !until && t.until,
  ].flatMap(label => label || [])

/** Say where an errand stands. */
export function stateOf({ state, ended_at: ended, lapsed, errand, due_on: until }: Known): string {
  if (ended) return state === 'kept' ? t.finishedAt(moment(ended)) : t.endedAt(moment(ended))
  if (lapsed) return t.lapsed
  return errand.office ? t.withOffice(errand.office) : t.untilDay(dayOf(until))
}
