import { TakeErrandLimits } from '../../api/lengths'
import { isTooShort } from '../../api/limits'
import type { ErrandView } from '../../api/types'
import { t } from '../../care/round/words'
import type { Entry } from '../../storage/store'
import { localDay } from '../../time/calendar'
import { formatFullDate, formatDateTime } from '../../time/format'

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
const missingIn = ({ household, about, scope, deputy, until }: Terms): string[] =>
  [
    !household && t.home,
    isTooShort(about, TakeErrandLimits.about) && t.matter,
    isTooShort(scope, TakeErrandLimits.scope) && t.scope,
    isTooShort(deputy, TakeErrandLimits.deputy) && t.deputy,
    !until && t.until,
  ].flatMap(label => label || [])

const MOST_DAYS = 366
const MOST_PAPERS = 20
const LONGEST_PAPER = 50

const areTooLong = (papers: string[]): boolean =>
  papers.length > MOST_PAPERS || papers.some(paper => [...paper].length > LONGEST_PAPER)

/** Return all that the system would refuse in the terms. The day that an errand has already, `agreed`, may have passed. */
export function faultsIn(terms: Terms, agreed?: string): string[] {
  const { until, originals, copies } = terms
  const missing = missingIn(terms)
  return [
    missing.length > 0 && t.missing(missing),
    !!until && until !== agreed && (until < localDay(0) || until > localDay(MOST_DAYS)) && t.untilWhen,
    areTooLong(linesOf(originals)) && t.papersHow(t.originals, MOST_PAPERS, LONGEST_PAPER),
    areTooLong(linesOf(copies)) && t.papersHow(t.copies, MOST_PAPERS, LONGEST_PAPER),
  ].flatMap(fault => fault || [])
}

/** Say where an errand stands. */
export function stateOf({ state, ended_at: ended, lapsed, errand, due_on: until }: Known): string {
  if (ended) return state === 'kept' ? t.finishedAt(formatDateTime(ended)) : t.endedAt(formatDateTime(ended))
  if (lapsed) return t.lapsed
  return errand.office ? t.withOffice(errand.office) : t.untilDay(formatFullDate(until))
}

/** Return where an errand stands by its last step among those that wait on this phone, if there is one. */
export function unsentStep(id: string, waiting: Entry[]): { state: string; ends: boolean } | undefined {
  const steps = waiting.filter(({ path }) => path.startsWith(`/round/${id}/`))
  const last = steps.sort((one, other) => one.keptAt - other.keptAt).pop()
  if (!last) return undefined
  const { office, signed } = last.body
  const state = typeof office === 'string' ? t.withOffice(office) : signed ? t.errandFinished : t.errandEnded
  return { state: `${state} · ${t.errandWaits}`, ends: !office }
}
