import { hasRole } from '../session/session'
import { caseTableUrl } from './cases/address'
import { findHome } from './desks'
import { isSearchOpen } from './search/opening'

/** Lead to a chip of the inbox, and to the row that the old address names. */
export const toInbox = (chip: string) => (row: string) => `/desk#${chip}${row && `/${row}`}`
const toPage = (path: string) => (hash: string) => path + (hash && `#${hash}`)

function toSearch(): string {
  isSearchOpen.value = true
  return findHome()
}

/** Addresses that sent messages and bookmarks still have. Each function takes the old address's hash. */
const MOVED: Record<string, (hash: string) => string> = {
  '/desk/approvals': toInbox('approval'),
  '/desk/archive': toInbox('archive'),
  '/desk/calls': toPage('/desk/window'),
  '/desk/checks': toInbox('check'),
  '/desk/community#notices': () => '/desk/announcements',
  '/desk/community#report': () => '/desk/public-reports',
  '/desk/handed': () => caseTableUrl({ handed_over: true, sort: 'due' }),
  '/desk/organisation#tasks': () => '/desk/tasks',
  '/desk/phones#pending': () => '/desk#phone',
  '/desk/questions': toSearch,
  '/desk/recurring': toPage('/cockpit/recurring'),
  '/desk/report': toPage('/cockpit/review'),
  '/desk/search': toSearch,
  '/desk/triage': toInbox('triage'),
  '/desk/updates': toInbox('register_update'),
  '/desk/urging': hash => (hasRole('dispatcher') ? toInbox('overdue') : toPage('/desk/supervision'))(hash),
  '/desk/visits': toInbox('visit'),
  '/reference#buildings': () => '/desk/buildings',
}

/** Return the new place of an old address. `hash` comes without its `#`. */
export const findNewAddress = (path: string, hash: string): string | undefined =>
  (MOVED[`${path}#${hash}`] ?? MOVED[path])?.(hash)
