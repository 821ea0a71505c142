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

const PAGE_SIZE = 100

export const staff = shallowRef<StaffAccount[] | null>(null)
export const streets = shallowRef<PlaceView[]>([])
export const communities = shallowRef<PlaceView[]>([])
export const grids = shallowRef<PlaceView[]>([])
export const departments = shallowRef<DepartmentView[]>([])
/** Paper invitations yet to be printed. Each lets its holder set a password, so they are kept in memory only. */
export const unprintedSlips = shallowRef<InvitationSlip[]>([])

/** Requests are numbered, so that a slow response cannot replace a newer one. */
let lastRequestId = 0
let lastResponseId = 0

/** Load all staff accounts. A district has a few hundred. */
export async function loadStaff(): Promise<void> {
  const requestId = ++lastRequestId
  const accounts: StaffAccount[] = []
  for (let cursor: string | null = ''; cursor !== null;) {
    const page: StaffPage = await api.get(url('/accounts', { closed: true, limit: PAGE_SIZE, cursor: cursor || null }))
    accounts.push(...page.items)
    cursor = page.next_cursor
  }
  if (requestId < lastResponseId) return
  lastResponseId = requestId
  staff.value = accounts
}

export type AccountFilter = 'everybody' | 'notSignedIn' | 'noSecondFactor' | 'notDelivered'

export const ACCOUNT_FILTERS: Record<AccountFilter, (account: StaffAccount) => boolean> = {
  everybody: () => true,
  notSignedIn: ({ signed_in }) => !signed_in,
  noSecondFactor: ({ second_factor }) => !second_factor,
  notDelivered: ({ mail }) => mail === 'failed' || mail === 'unknown',
}

/** Load streets, communities, grids and departments. They are cached unless `reload` is set. */
export async function loadPlaces({ reload = false } = {}): Promise<void> {
  if (departments.value.length && !reload) return
  const [streetPage, communityPage, gridPage, departmentPage] = await Promise.all([
    api.get(url('/reference/places', { tier: 'street' })),
    api.get(url('/reference/places', { tier: 'community' })),
    api.get(url('/reference/places', { tier: 'grid' })),
    api.get('/reference/departments'),
  ])
  streets.value = streetPage.items
  communities.value = communityPage.items
  grids.value = gridPage.items
  departments.value = departmentPage.items
}

/** The kind of place that a role is appointed to. Other roles apply to the whole district. */
export const PLACE_KIND_BY_ROLE: Record<string, 'grid' | 'community' | 'department'> = {
  grid_worker: 'grid',
  clerk: 'community',
  committee: 'community',
  department: 'department',
}

const placesByCode = computed(
  () =>
    new Map(
      [...streets.value, ...communities.value, ...grids.value, ...departments.value].map(each => [each.code, each]),
    ),
)

type Workplace = { community?: string | null; grid?: string | null; department?: string | null }

/** Return the name of the most specific place, or '' for the whole district. */
export function workplaceName({ community, grid, department }: Workplace): string {
  const code = grid ?? community ?? department
  return code ? nameOf(placesByCode.value.get(code)) || code : ''
}

export const formatRoles = (roles: readonly string[]): string =>
  roles.map(role => t.roles[role] ?? role).join(inChinese() ? '、' : ', ')

export function formatPeriod({ first_day: first, last_day: last }: AppointmentGiven): string {
  const parts = [first && t.from(formatFullDate(first)), last && t.until(formatFullDate(last))].filter(Boolean)
  return parts.join(inChinese() ? '' : ' ') || t.always
}
