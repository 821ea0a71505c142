import { computed, type Component } from 'vue'
import { requestEarly } from '../api/query'
import { url } from '../api/routes'
import { deskFrame, hasDesk, id, lazyPage, pathSegments, wideScreen, type Page } from '../router/router'
import { loadLocal } from '../storage/store'
import type * as OccasionalPages from './occasionalPages'

/** The phone's routes. Pages load lazily. */
const PHONE_PAGES: Record<string, Page> = {
  '/': () => import('../pages/Home.vue'),
  '/report': () => import('../phone/Report.vue'),
  '/reports/:id': () => import('../phone/Report.vue'),
  '/records': () => import('../phone/Records.vue'),
  '/cases': () => import('../pages/Cases.vue'),
  '/cases/:id': () => import('../pages/CasePage.vue'),
  '/checks': () => import('../phone/Checks.vue'),
  '/today': () => import('../phone/round/Today.vue'),
  '/diary': () => import('../phone/round/Diary.vue'),
  '/diary/:id': () => import('../phone/round/NewDiaryEntry.vue'),
  '/disputes/:id': () => import('../phone/mediation/NewDispute.vue'),
  '/errands': () => import('../phone/round/Errands.vue'),
  '/errands/:id': () => import('../phone/round/Errand.vue'),
  '/canvasses/:id': () => import('../phone/canvass/CanvassPage.vue'),
  '/residents': () => import('../phone/residents/Residents.vue'),
  '/residents/:id': () => import('../phone/residents/Door.vue'),
  '/updates/:id': () => import('../phone/residents/NewUpdate.vue'),
  '/watches': () => import('../phone/care/WatchPage.vue'),
  '/watches/:id': () => import('../phone/care/NewWatch.vue'),
  '/orders': () => import('../phone/Orders.vue'),
  '/orders/:id': () => import('../pages/OrderPage.vue'),
  '/messages': () => import('../pages/Messages.vue'),
  '/decide': () => import('../phone/decide/Decide.vue'),
  '/votes/:id': () => import('../phone/decide/Vote.vue'),
  '/topics/:id': () => import('../phone/topics/Topic.vue'),
  '/hearings/:id': () => import('../phone/topics/Hearing.vue'),
  '/me': () => import('../phone/me/Me.vue'),
  '/notifications': () => import('../phone/notifications/Notifications.vue'),
  '/notifications/:id': () => import('../phone/notifications/Notifications.vue'),
  '/data': () => import('../phone/data/OwnData.vue'),
}
/** The desks have their own routing, so that phones do not load it. */
const desk: Page = () => import('../pages/Desk.vue')
const nearby: Page = () => import('../phone/nearby/NearbyPage.vue')
const occasional =
  (name: keyof typeof OccasionalPages): Page =>
  async () =>
    (await import('./occasionalPages'))[name]()
const PAGES: Record<string, Page> = {
  ...PHONE_PAGES,
  '/apply': occasional('apply'),
  '/apply/:id': occasional('apply'),
  '/volunteers': occasional('volunteers'),
  '/certificate/:id': occasional('certificate'),
  '/courtyard/:id': () => import('../phone/courtyard/Courtyard.vue'),
  '/mediations/:id': () => import('../phone/mediation/PartyMediation.vue'),
  '/party': occasional('partyOffers'),
  '/office/:id': occasional('office'),
  '/books/:id': occasional('books'),
  '/elections/:id': occasional('election'),
  '/earlier': () => import('../pages/EarlierReports.vue'),
  '/follow': () => import('../pages/LookupCodePage.vue'),
  '/near': () => import('../phone/care/LocalServices.vue'),
  '/nearby': nearby,
  '/nearby/:id': nearby,
  '/lists': occasional('gridLists'),
  '/cards': occasional('serviceCards'),
  '/card/:id': () => import('../phone/care/DoorwayPage.vue'),
  '/desk': desk,
  '/desk/:id': desk,
  '/people': desk,
  '/reference': desk,
  '/accounts': desk,
  '/cockpit': desk,
  '/cockpit/:id': desk,
  '/security': occasional('security'),
  '/invitation': occasional('invitation'),
  '/second-factor': occasional('secondFactor'),
  '/signed-in': () => import('../desk/accounts/ProviderCallback.vue'),
  '/count/:id': occasional('count'),
  '/recount': occasional('recount'),
  '/recount/:id': occasional('recount'),
}
deskFrame.value = lazyPage(occasional('deskFrame'))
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

const components = new Map<Page, Component>()

/** Return the route of the current path. Unknown paths lead to the home page. */
function currentRoute(): string {
  const pattern = pathSegments.value.length > 2 ? `/${pathSegments.value[1]}/:id` : `/${pathSegments.value[1] ?? ''}`
  return PAGES[pattern] ? pattern : '/'
}

/** The current route's component. */
export const page = computed(() => {
  const route = currentRoute()
  const load = (hasDesk.value && wideScreen.matches && WIDE_SCREEN_PAGES[route]) || PAGES[route]!
  if (!components.has(load)) components.set(load, lazyPage(load))
  return components.get(load)!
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
  await Promise.allSettled([PAGES[route]!(), loadLocal('account').then(PAGES['/report'])])
}

const PRELOAD_DELAY_MS = 2000

/** Preload the phone's pages for offline use where there is no service worker. */
export function preloadPhonePages(): void {
  setTimeout(() => Object.values(PHONE_PAGES).forEach(load => void load().catch(() => {})), PRELOAD_DELAY_MS)
}
