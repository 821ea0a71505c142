import { caseTableUrl } from './cases/address'

/** Lead to a chip of the inbox, and to the row that the old address names. */
export const toInbox = (chip: string) => (row: string) => `/desk#${chip}${row && `/${row}`}`
const toPage = (path: string) => (hash: string) => path + (hash && `#${hash}`)

/** Addresses that sent messages and bookmarks still have. Each function takes the old address's hash. */
const MOVED: Record<string, (hash: string) => string> = {
  '/desk/calls': toPage('/desk/window'),
  '/desk/community#notices': () => '/desk/announcements',
  '/desk/community#report': () => '/desk/public-reports',
  '/desk/handed': () => caseTableUrl({ handed_over: true, sort: 'due' }),
  '/desk/recurring': toPage('/cockpit/recurring'),
  '/desk/report': toPage('/cockpit/review'),
  '/desk/triage': toInbox('triage'),
  '/reference#buildings': () => '/desk/buildings',
}

/** Return the new place of an old address. `hash` comes without its `#`. */
export const findNewAddress = (path: string, hash: string): string | undefined =>
  (MOVED[`${path}#${hash}`] ?? MOVED[path])?.(hash)
