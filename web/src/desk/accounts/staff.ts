import { computed, shallowRef } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type {
  AppointmentGiven,
  DepartmentView,
  InvitationSlip,
  PlaceView,
  StaffAccount,
  StaffPage,
} from '../../api/types'
import { formatFullDate } from '../../time/format'
import { inChinese, nameOf } from '../../words/words'
import { t } from '../words'

const PAGE = 100

export const staff = shallowRef<StaffAccount[] | null>(null)
export const communities = shallowRef<PlaceView[]>([])
export const grids = shallowRef<PlaceView[]>([])
export const departments = shallowRef<DepartmentView[]>([])
/** The slips that wait to be printed. Each sets a password, so they are in memory only. */
export const slips = shallowRef<InvitationSlip[]>([])

/** Return whether a link leads every device to itself. */
export const isLocal = (link: string): boolean =>
  /^https?:\/\/(localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1\])[:/]/i.test(link)

/** Read every account of staff: a district has some hundred. */
export async function readStaff(): Promise<void> {
  const found: StaffAccount[] = []
  for (let cursor: string | null = ''; cursor !== null; ) {
    const page: StaffPage = await api.get(url('/accounts', { closed: true, limit: PAGE, cursor: cursor || null }))
    found.push(...page.items)
    cursor = page.next_cursor
  }
  staff.value = found
}

export type Filter = 'everybody' | 'notSignedIn' | 'noSecondFactor' | 'notDelivered'

/** Whom a list shows, of those whose accounts are open. */
export const FILTERS: Record<Filter, (account: StaffAccount) => boolean> = {
  everybody: () => true,
  notSignedIn: ({ signed_in }) => !signed_in,
  noSecondFactor: ({ second_factor }) => !second_factor,
  notDelivered: ({ mail }) => mail === 'failed' || mail === 'unknown',
}

/** Learn what places and departments are called: once, or `anew`. */
export async function readPlaces(anew = false): Promise<void> {
  if (departments.value.length && !anew) return
  const [first, second, third] = await Promise.all([
    api.get(url('/reference/places', { tier: 'community' })),
    api.get(url('/reference/places', { tier: 'grid' })),
    api.get('/reference/departments'),
  ])
  communities.value = first.items
  grids.value = second.items
  departments.value = third.items
}

/** Which place a role is held at; the others apply to the whole district. */
export const PLACE_OF: Record<string, 'grid' | 'community' | 'department'> = {
  grid_worker: 'grid',
  clerk: 'community',
  committee: 'community',
  department: 'department',
}

const names = computed(
  () => new Map([...communities.value, ...grids.value, ...departments.value].map(each => [each.code, each])),
)

type Held = { community?: string | null; grid?: string | null; department?: string | null }

/** The name of the smallest place that is named, nothing for the whole district. */
export function placeOf({ community, grid, department }: Held): string {
  const code = grid ?? community ?? department
  return code ? nameOf(names.value.get(code)) || code : ''
}

export const rolesOf = (roles: readonly string[]): string =>
  roles.map(role => t.roles[role] ?? role).join(inChinese() ? '、' : ', ')

export function periodOf({ first_day: first, last_day: last }: AppointmentGiven): string {
  const parts = [first && t.from(formatFullDate(first)), last && t.until(formatFullDate(last))].filter(Boolean)
  return parts.join(inChinese() ? '' : ' ') || t.always
}
