import { api } from '../../api/client'
import { useCustomQuery, useListQuery } from '../../api/query'
import type { GridResidents, RegisterUpdateView, UpdateDetails, UpdateDetailsGiven } from '../../api/types'
import { FieldErrors } from '../../forms/form'
import { localDay } from '../../time/calendar'
import { isPast } from '../../time/clock'
import { formatFullDate } from '../../time/format'
import { t as facts } from '../facts/words'
import { t } from './words'

/** Load a household's residents with their full names. They are never stored on the device. */
export const useDoor = (household: () => string, withFacts = false) =>
  useCustomQuery<string, GridResidents>(() => `door ${household()}`, {
    ask: () => api.post('/round/residents/search', { household: household(), with_facts: withFacts }),
    isPrivate: true,
  })

export const useUpdates = () => useListQuery('/register-updates', undefined, { isPrivate: true })

export const isArrival = (kind: string | null): boolean => kind === 'move_in' || kind === 'birth'

/** Return a form's values for an update, or for a new one. */
export const toValues = (details: Partial<UpdateDetails> = {}) => ({
  kind: details.kind ?? null,
  on: details.on ?? localDay(),
  person_id: details.person_id ?? null,
  name: details.name ?? '',
  birthday: details.birthday ?? '',
  id_number: details.id_number ?? '',
  phone: details.phone ?? '',
  relation: details.relation ?? 'other',
  tenure: details.tenure ?? null,
  needs: [...(details.needs ?? [])],
  note: details.note ?? '',
})
export type UpdateValues = ReturnType<typeof toValues>

const PHONE = /^(1\d{10}|0\d{9,11}|(00)?86\d{9,12})$/

/** Refuse slips while the worker is still at the door: the server may see the update hours later. */
export function checkValues({ kind, phone, needs }: UpdateValues): void {
  const hasPhone = kind === 'phone' || (kind === 'move_in' && phone)
  if (hasPhone && !PHONE.test(phone.normalize('NFKC').replace(/\D/g, ''))) throw new FieldErrors({ phone: t.badPhone })
  if (kind === 'care_need' && !needs.length) throw new FieldErrors({ needs: t.needsNeed })
}

/** The server drops what the kind does not use. */
export const toDetails = (values: UpdateValues, household: string): UpdateDetailsGiven => ({
  ...values,
  household,
  kind: values.kind!,
  birthday: values.birthday || null,
})

export const joinParts = (...parts: (string | false | null | undefined)[]): string => parts.filter(Boolean).join(' · ')
export const updateTitle = ({ kind, name }: UpdateDetails): string => joinParts(t.kinds[kind], name)
export const describeNeeds = (needs: UpdateDetails['needs'] = []): string =>
  needs.map(need => facts.needs[need]).join(facts.separator)
export const describeDetails = ({ on, needs, birthday, id_number, phone, note }: UpdateDetails): string =>
  joinParts(
    formatFullDate(on),
    birthday && birthday !== on && `${t.birthday} ${formatFullDate(birthday)}`,
    describeNeeds(needs),
    id_number,
    phone,
    note,
  )
export const describeState = ({ state, due_at }: RegisterUpdateView): string =>
  state === 'waiting' && isPast(due_at) ? t.late : t.states[state]
