import { api } from '../../api/client'
import { useListQuery } from '../../api/listQuery'
import { useCustomQuery } from '../../api/query'
import type { GridResidents, NewOwner, RegisterUpdateView, UpdateDetails, UpdateDetailsGiven } from '../../api/types'
import { FieldErrors } from '../../forms/form'
import { localDay } from '../../time/calendar'
import { isPast } from '../../time/clock'
import { formatFullDate } from '../../time/format'
import { localized } from '../../words/words'
import { t as facts } from '../facts/words'
import { t as kindWords } from './kinds/words'
import { t } from './words'

/** Load a household's residents with their full names. They are never stored on the device. */
export const useDoor = (household: () => string, withFacts = false) =>
  useCustomQuery<string, GridResidents>(() => `door ${household()}`, {
    ask: () => api.post('/round/residents/search', { household: household(), with_facts: withFacts }),
  })

export const useUpdates = () => useListQuery('/register-updates')

export const isArrival = (kind: string | null): boolean => kind === 'move_in' || kind === 'birth'

export const isTransfer = (kind: string | null): boolean => kind === 'sale' || kind === 'inheritance'
/** These kinds name no single resident. */
export const isOfHousehold = (kind: string | null): boolean =>
  ['vacancy', 'household_move', 'sale', 'door_number'].includes(kind ?? '')
export const hasMovers = ({
  kind,
  occupants_leave,
}: {
  kind: string | null
  occupants_leave?: boolean | null
}): boolean => kind === 'household_move' || (kind === 'sale' && !!occupants_leave)

/** An owner in a form. Their number is kept apart, in `owner_numbers`, because drafts must leave it out. */
export const toOwner = (owner?: NewOwner) => ({
  name: owner?.name ?? '',
  kind: owner?.is_organisation ? ('organisation' as const) : (owner?.id_kind ?? 'identity_card'),
})
export const UNSAVED: ('id_number' | 'owner_numbers')[] = ['id_number', 'owner_numbers']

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
  /** Null stands for everybody. */
  members: details.members?.length ? [...details.members] : null,
  stays_in_district: details.stays_in_district ?? false,
  destination: details.destination ?? '',
  joins_household: details.joins_household ?? false,
  owners: details.owners?.length ? details.owners.map(toOwner) : [toOwner()],
  owner_numbers: details.owners?.map(({ id_number }) => id_number ?? '') ?? [],
  occupants_leave: details.occupants_leave ?? null,
  unit_id: details.unit_id ?? null,
  area_m2: details.area_m2 ?? '',
  door: details.door ?? '',
})
export type UpdateValues = ReturnType<typeof toValues>

const PHONE = /^(1\d{10}|0\d{9,11}|(00)?86\d{9,12})$/

/** Refuse slips while the worker is still at the door: the server may see the update hours later. */
export function checkValues(values: UpdateValues): void {
  const { kind, phone, needs, members } = values
  if (hasMovers(values) && members?.length === 0) throw new FieldErrors({ members: t.needsMember })
  const hasPhone = kind === 'phone' || (kind === 'move_in' && phone)
  if (hasPhone && !PHONE.test(phone.normalize('NFKC').replace(/\D/g, ''))) throw new FieldErrors({ phone: t.badPhone })
  if (kind === 'care_need' && !needs.length) throw new FieldErrors({ needs: t.needsNeed })
}

/** The server drops what the kind does not use. */
export const toDetails = ({ owner_numbers, ...values }: UpdateValues, household: string): UpdateDetailsGiven => ({
  ...values,
  household,
  kind: values.kind!,
  birthday: values.birthday || null,
  members: values.members ?? [],
  destination: (values.stays_in_district && values.destination) || null,
  occupants_leave: !!values.occupants_leave,
  owners: (isTransfer(values.kind) ? values.owners : []).map(({ name, kind }, index) =>
    kind === 'organisation'
      ? { name, is_organisation: true }
      : { name, id_kind: kind, id_number: owner_numbers[index] ?? '' },
  ),
})

export const joinParts = (...parts: (string | false | null | undefined)[]): string => parts.filter(Boolean).join(' · ')
const describeKind = ({ kind, stays_in_district }: Pick<UpdateDetails, 'kind' | 'stays_in_district'>): string =>
  kind === 'move_out' && stays_in_district ? t.moveInDistrict : kindWords.kinds[kind]
export const updateTitle = (details: UpdateDetails): string => joinParts(describeKind(details), details.name)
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
const describeOwners = ({ owners = [] }: UpdateDetails): string =>
  owners.map(({ name, id_number }) => [name, id_number].filter(Boolean).join(' ')).join(facts.separator)

/** Return the labels and values that say who moves where, who the new owners are, or the door's number. */
export function listHouseholdRows(update: RegisterUpdateView): [string, string][] {
  const { details, destination, former_address, member_names = [] } = update
  const isMove = hasMovers(details) || details.kind === 'move_out'
  const whereTo = destination ? localized(destination) : details.stays_in_district ? t.inDistrict : t.outOfDistrict
  const rows: [string, string | false | null | undefined][] = [
    [t.owners, describeOwners(details)],
    [t.area, details.area_m2],
    // A sale that moves nobody says nothing of occupants: the flat may be empty.
    [t.occupants, details.kind === 'sale' && details.occupants_leave && t.occupantsLeave],
    [t.whoMoves, member_names.join(facts.separator)],
    [t.destination, isMove && joinParts(whereTo, details.joins_household && t.joins)],
    [t.doorNumber, details.door],
    [t.formerAddress, former_address && localized(former_address)],
  ]
  return rows.filter((row): row is [string, string] => !!row[1])
}
export const describeState = ({ state, due_at }: RegisterUpdateView): string =>
  state === 'waiting' && isPast(due_at) ? t.late : t.states[state]
