import { localDay } from '../../time/calendar'
import type { Option } from '../../forms/field'
import { t } from './words'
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
import { isOffered } from '../../session/session'
import { nameOf } from '../../words/words'
import { readStaff, staff } from '../accounts/staff'

export type Kind = 'category' | 'department' | 'place'
export type Value = CategoryView | DepartmentView | PlaceView
export type Item = { kind: Kind; key: string; isClosed: boolean; value: Value }

export const items = shallowRef<Item[] | null>(null)
export const changes = shallowRef<ReferenceChange[]>([])
export const years = shallowRef<CalendarView[]>([])
export const openCases = shallowRef<OpenCases>({ total: 0, categories: {}, grids: {}, departments: {} })

const YEARS_AHEAD = 2

export const keyOf = (kind: string, code: string): string => `${kind}/${code}`
const itemsOf = (kind: Kind, values: Value[]): Item[] =>
  values.map(value => ({
    kind,
    key: keyOf(kind, value.code),
    isClosed: ('valid_to' in value && !isOffered(value)) || ('removed' in value && !!value.removed),
    value,
  }))

/** Read all that these pages show, and what a change would touch. */
export async function readReference(): Promise<void> {
  const places = (tier: 'community' | 'grid') => api.get(url('/reference/places', { tier, ended: true }))
  const [categories, departments, communities, grids, changed, cases] = await Promise.all([
    api.get('/reference/categories'),
    api.get('/reference/departments'),
    places('community'),
    places('grid'),
    api.get('/reference/changes'),
    api.get('/reference/open-cases'),
    readYears(),
    readStaff(),
  ])
  items.value = [
    ...itemsOf('category', categories.items),
    ...itemsOf('department', departments.items),
    ...itemsOf(
      'place',
      [...communities.items, ...grids.items].sort((one, other) => one.code.localeCompare(other.code)),
    ),
  ]
  changes.value = changed.items
  openCases.value = cases
}

async function readYears(): Promise<void> {
  const first = Number(localDay().slice(0, 4))
  years.value = await Promise.all(
    Array.from({ length: YEARS_AHEAD + 1 }, (_, ahead) => api.get(url('/calendar/{year}', { year: first + ahead }))),
  )
}

const byKey = computed(() => new Map((items.value ?? []).map(each => [each.key, each])))
export const itemOf = (kind: string, code: string): Item | undefined => byKey.value.get(keyOf(kind, code))
export const nameOfCode = (kind: string, code: string): string => nameOf(itemOf(kind, code)?.value) || code
export const valuesOf = <Some extends Value>(kind: Kind): Some[] =>
  (items.value ?? []).filter(each => each.kind === kind && !each.isClosed).map(each => each.value as Some)

export const toOptions = (values: Value[]): Option[] => values.map(value => ({ value: value.code, label: nameOf(value) }))

/** Spell out a time limit such as `3wd`. */
export const formatLimit = (limit: string): string => limit.replace(/(\d+)(\D+)/, (_, count, unit) => t.within(count, unit))

export interface Touched {
  cases: number
  people: { id: string; name: string }[]
}

/** What a change of one item concerns: open cases, and who works at the place or in the department. */
export function touchedBy(kind: string, code: string): Touched {
  const { total, categories, departments, grids } = openCases.value
  const isPart = (each: string | null | undefined): boolean => !!each && (each === code || parentOf(each) === code)
  const sum = (counts: Record<string, number>) =>
    Object.entries(counts).reduce((all, [each, number]) => all + (isPart(each) ? number : 0), 0)
  const people = (staff.value ?? [])
    .filter(({ state, appointments }) => state !== 'closed' && appointments.some(each => isHeldAt(each, kind, isPart)))
    .map(each => ({ id: each.account_id, name: each.display_name }))
  const cases = { category: () => sum(categories), department: () => departments[code] ?? 0, place: () => sum(grids) }[
    kind
  ]
  return { cases: cases?.() ?? total, people }
}

function parentOf(code: string): string | null {
  const value = (itemOf('category', code) ?? itemOf('place', code))?.value
  return value && 'parent' in value ? value.parent : null
}

function isHeldAt(
  { grid, community, department, last_day: last }: Appointment,
  kind: string,
  isMeant: (code?: string | null) => boolean,
): boolean {
  const place = { place: grid ?? community, department }[kind]
  return isMeant(place) && (!last || last >= localDay())
}
