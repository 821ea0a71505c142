import { computed, shallowRef } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type {
  Appointment,
  CalendarView,
  CategoryView,
  DepartmentView,
  OpenCases,
  PlaceView,
  ReferenceChange,
} from '../../api/types'
import type { Option } from '../../forms/field'
import { isOffered } from '../../session/session'
import { localDay } from '../../time/calendar'
import { nameOf } from '../../words/words'
import { loadStaff, staff } from '../accounts/staff'
import { t } from './words'

export type Kind = 'category' | 'department' | 'place'
export type ReferenceRecord = CategoryView | DepartmentView | PlaceView
/** A category, department or place. `key` is `kind/code`; a closed item has ended or been removed. */
export type Item = { kind: Kind; key: string; isClosed: boolean; value: ReferenceRecord }

export const items = shallowRef<Item[] | null>(null)
export const changes = shallowRef<ReferenceChange[]>([])
/** The working-day calendars of this year and the following ones. */
export const yearCalendars = shallowRef<CalendarView[]>([])
export const openCases = shallowRef<OpenCases>({ total: 0, categories: {}, grids: {}, departments: {} })

const YEARS_AHEAD = 2

export const itemKey = (kind: string, code: string): string => `${kind}/${code}`
/** The district. It is not among `items`, because it is edited on its own page. */
export const district = shallowRef<PlaceView>()

const toItems = (kind: Kind, values: ReferenceRecord[]): Item[] =>
  values.map(value => ({
    kind,
    key: itemKey(kind, value.code),
    isClosed: ('valid_to' in value && !isOffered(value)) || ('removed' in value && !!value.removed),
    value,
  }))

/** Load all reference data, with the open cases and staff that `changeImpact` needs. */
export async function loadReference(): Promise<void> {
  const places = (tier: 'district' | 'street' | 'community' | 'grid') =>
    api.get(url('/reference/places', { tier, ended: true }))
  const [categories, departments, districts, streets, communities, grids, changed, cases] = await Promise.all([
    api.get('/reference/categories'),
    api.get('/reference/departments'),
    places('district'),
    places('street'),
    places('community'),
    places('grid'),
    api.get('/reference/changes'),
    api.get('/reference/open-cases'),
    loadYears(),
    loadStaff(),
  ])
  items.value = [
    ...toItems('category', categories.items),
    ...toItems('department', departments.items),
    ...toItems('place', [
      ...streets.items,
      ...[...communities.items, ...grids.items].sort((a, b) => a.code.localeCompare(b.code)),
    ]),
  ]
  district.value = districts.items[0]
  changes.value = changed.items
  openCases.value = cases
}

async function loadYears(): Promise<void> {
  const first = Number(localDay().slice(0, 4))
  yearCalendars.value = await Promise.all(
    Array.from({ length: YEARS_AHEAD + 1 }, (_, ahead) => api.get(url('/calendar/{year}', { year: first + ahead }))),
  )
}

const itemsByKey = computed(() => new Map((items.value ?? []).map(each => [each.key, each])))
export const findItem = (kind: string, code: string): Item | undefined => itemsByKey.value.get(itemKey(kind, code))
export const itemName = (kind: string, code: string): string =>
  nameOf(code === district.value?.code ? district.value : findItem(kind, code)?.value) || code
export const activeRecords = <T extends ReferenceRecord>(kind: Kind): T[] =>
  (items.value ?? []).filter(each => each.kind === kind && !each.isClosed).map(each => each.value as T)

export const toOptions = (values: ReferenceRecord[]): Option[] =>
  values.map(value => ({ value: value.code, label: nameOf(value) }))

/** Spell out a time limit such as `3wd`. */
export const formatLimit = (limit: string): string =>
  limit.replace(/(\d+)(\D+)/, (_, count, unit) => t.within(count, unit))

export interface Impact {
  cases: number
  people: { id: string; name: string }[]
}

/** Return the open cases and the staff that changing an item would affect. */
export function changeImpact(kind: string, code: string): Impact {
  const { total, categories, departments, grids } = openCases.value
  const isAffected = (each: string | null | undefined): boolean =>
    !!each && (each === code || isAffected(parentCode(each, kind)))
  const sum = (counts: Record<string, number>) =>
    Object.entries(counts).reduce((subtotal, [key, count]) => subtotal + (isAffected(key) ? count : 0), 0)
  const people = (staff.value ?? [])
    .filter(
      ({ state, appointments }) =>
        state !== 'closed' && appointments.some(each => isCurrentAppointmentIn(each, kind, isAffected)),
    )
    .map(each => ({ id: each.account_id, name: each.display_name }))
  const casesByKind = { category: sum(categories), department: departments[code] ?? 0, place: sum(grids) }
  return { cases: casesByKind[kind as Kind] ?? total, people }
}

/** Return a grid's name with its community's, unless it says that already. */
export function fullGridName(code: string): string {
  const [community, grid] = [itemName('place', parentCode(code) ?? ''), itemName('place', code)]
  return grid.includes(community) ? grid : `${community} ${grid}`
}

export function parentCode(code: string, kind = 'category'): string | null {
  const value = (findItem(kind, code) ?? findItem('place', code))?.value
  return value && 'parent' in value ? value.parent : null
}

function isCurrentAppointmentIn(
  { grid, community, department, last_day: lastDay }: Appointment,
  kind: string,
  isAffected: (code?: string | null) => boolean,
): boolean {
  const workplace = { place: grid ?? community, department }[kind]
  return isAffected(workplace) && (!lastDay || lastDay >= localDay())
}
