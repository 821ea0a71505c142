import type { ErrandView } from '../../api/types'
import { t } from '../../care/round/words'
import { FieldErrors } from '../../forms/form'
import type { Entry } from '../../storage/store'
import { formatFullDate, formatDateTime } from '../../time/format'

/** The values of the authorisation form. `originals` and `copies` list one document per line. */
export interface Terms {
  household: string | null
  about: string
  scope: string
  deputy: string
  until: string
  originals: string
  copies: string
}

/** An errand. Offline, only the fields from today's list are available. */
export type PartialErrand = Pick<
  ErrandView,
  'commitment_id' | 'state' | 'household' | 'address' | 'about' | 'due_on' | 'errand'
> &
  Partial<ErrandView>

export const splitLines = (text: string): string[] =>
  text
    .split('\n')
    .map(line => line.trim())
    .filter(Boolean)

export const toTerms = ({ household, about, due_on: until, errand }: PartialErrand): Terms => ({
  household,
  about,
  until,
  scope: errand.scope,
  deputy: errand.deputy,
  originals: errand.originals.join('\n'),
  copies: errand.copies.join('\n'),
})

export const toRequestBody = ({ household, about, scope, deputy, until, originals, copies }: Terms) => ({
  household: household!,
  about: about.trim(),
  scope: scope.trim(),
  deputy: deputy.trim(),
  until,
  originals: splitLines(originals),
  copies: splitLines(copies),
})

const MAX_DOCUMENTS = 20
const MAX_DOCUMENT_LENGTH = 50

/** Check the server's limits now, since the errand may be sent much later. Throws: FieldErrors. */
export function validateDocuments(terms: Terms): void {
  for (const field of ['originals', 'copies'] as const) {
    const documents = splitLines(terms[field])
    if (documents.length > MAX_DOCUMENTS || documents.some(name => [...name].length > MAX_DOCUMENT_LENGTH))
      throw new FieldErrors({ [field]: t.papersHow(t[field], MAX_DOCUMENTS, MAX_DOCUMENT_LENGTH) })
  }
}

export function describeErrandState({ state, ended_at: ended, lapsed, errand, due_on: until }: PartialErrand): string {
  if (ended) return state === 'kept' ? t.finishedAt(formatDateTime(ended)) : t.endedAt(formatDateTime(ended))
  if (errand.is_delivery) return t.delivery.by(formatFullDate(until))
  if (lapsed) return t.lapsed
  return errand.office ? t.withOffice(errand.office) : t.untilDay(formatFullDate(until))
}

/** Describe the errand's latest step that the server's answer may lack, if any. */
export function lastUnsentStep(id: string, unseen: Entry[]): { state: string; isFinal: boolean } | undefined {
  const steps = unseen.filter(({ path }) => path.startsWith(`/round/${id}/`))
  const last = steps.sort((one, other) => one.keptAt - other.keptAt).pop()
  if (!last) return undefined
  const { office, signed } = last.body
  const finalState = signed ? t.errandFinished : t.errandEnded
  const state = typeof office === 'string' ? t.withOffice(office) : finalState
  return { state: last.state === 'waiting' ? `${state} · ${t.errandWaits}` : state, isFinal: !office }
}
