import { computed, type Component } from 'vue'
import { requestEarly } from '../api/pageLoad'
import { url } from '../api/routes'
import { deskFrame, hasDesk, id, lazyPage, pathSegments, wideScreen, type Page } from '../router/router'
import { loadLocal } from '../storage/store'

/** The desks have their own routing, so that phones do not load it. */
const desk: Page = () => import('../pages/Desk.vue')
/** The routes on which most visits begin. */
export const FIRST_PAGES: Record<string, Page> = {
  '/': () => import('../pages/Home.vue'),
  '/report': () => import('../phone/Report.vue'),
  '/reports/:id': () => import('../phone/Report.vue'),
  '/sent/:id': () => import('../phone/receipt/ReceiptPage.vue'),
  '/card/:id': () => import('../phone/care/DoorwayPage.vue'),
  '/desk': desk,
  '/desk/:id': desk,
  '/people': desk,
  '/reference': desk,
  '/accounts': desk,
  '/cockpit': desk,
  '/cockpit/:id': desk,
}
const loadOtherPages = () => import('./otherPages')
deskFrame.value = lazyPage(async () => (await loadOtherPages()).deskFrame())
/** Routes that differ for desk staff on a wide screen. */
const WIDE_SCREEN_PAGES: Record<string, Page> = { '/': desk }
/** Pages that need no sign-in. */
const PUBLIC_PATHS = [
  'invitation',
  'second-factor',
  'signed-in',
  'count',
  'recount',
  'near',
  'nearby',
  'card',
  'follow',
  'earlier',
]

const components = new Map<Page | string, Component>()

/** Return the route of the current path. */
const currentRoute = (): string =>
  pathSegments.value.length > 2 ? `/${pathSegments.value[1]}/:id` : `/${pathSegments.value[1] ?? ''}`

const findFirstPage = (route: string): Page | undefined =>
  (hasDesk.value && wideScreen.matches && WIDE_SCREEN_PAGES[route]) || FIRST_PAGES[route]

/** Unknown paths lead to the home page. */
const loadOtherPage = async (route: string) => ((await loadOtherPages()).PAGES[route] ?? findFirstPage('/')!)()

/** The current route's component. */
export const page = computed(() => {
  const route = currentRoute()
  const first = findFirstPage(route)
  const key = first ?? route
  if (!components.has(key)) components.set(key, lazyPage(first ?? (() => loadOtherPage(route))))
  return components.get(key)!
})

export const isPublicPage = computed(() => PUBLIC_PATHS.includes(pathSegments.value[1] ?? ''))

/** Where people begin who come to report a problem. */
const ROUTES_TO_REPORT = ['/', '/card/:id', '/report']

/** On the way to a report, load the first page and the form at once, while the session is being restored. */
export async function preloadReporting(): Promise<void> {
  const route = currentRoute()
  const mayBeDesk = wideScreen.matches && route in WIDE_SCREEN_PAGES
  if (!ROUTES_TO_REPORT.includes(route) || mayBeDesk) return
  if (route === '/card/:id') requestEarly(url('/cards/{code}', { code: id.value }))
  // Without a stored account, the server is asked for it. That request must not queue behind the form's files.
  await Promise.allSettled([FIRST_PAGES[route]!(), loadLocal('account').then(FIRST_PAGES['/report'])])
}

const PRELOAD_DELAY_MS = 2000

/** Preload the phone's pages for offline use where there is no service worker. */
export function preloadPhonePages(): void {
  const preload = async () => {
    const pages = [FIRST_PAGES['/']!, FIRST_PAGES['/report']!, ...Object.values((await loadOtherPages()).PHONE_PAGES)]
    await Promise.all(pages.map(load => load()))
    await (await import('../phone/report/offlineParts')).preloadOfflineParts()
  }
  setTimeout(() => void preload().catch(() => {}), PRELOAD_DELAY_MS)
}
