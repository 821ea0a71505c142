import { computed, defineAsyncComponent, shallowRef, type Component } from 'vue'
import NotLoaded from './NotLoaded.vue'

type Page = () => Promise<{ default: Component }>

/** The addresses of the phone; `:id` stands for one thing's id. A page's code is fetched when it is first opened. */
const PHONE: Record<string, Page> = {
  '/': () => import('../phone/Home.vue'),
  '/report': () => import('../phone/Report.vue'),
  '/reports/:id': () => import('../phone/Report.vue'),
  '/records': () => import('../phone/Records.vue'),
  '/cases': () => import('../phone/Cases.vue'),
  '/cases/:id': () => import('../case/CasePage.vue'),
  '/checks': () => import('../phone/Checks.vue'),
  '/today': () => import('../phone/round/Today.vue'),
  '/diary': () => import('../phone/round/Diary.vue'),
  '/diary/:id': () => import('../phone/round/Entry.vue'),
  '/errands': () => import('../phone/round/Errands.vue'),
  '/errands/:id': () => import('../phone/round/Errand.vue'),
  '/watches': () => import('../phone/care/WatchPage.vue'),
  '/watches/:id': () => import('../phone/care/AgreeWatch.vue'),
  '/orders': () => import('../phone/Orders.vue'),
  '/orders/:id': () => import('../case/OrderPage.vue'),
  '/messages': () => import('../phone/Messages.vue'),
  '/decide': () => import('../phone/decide/Decide.vue'),
  '/votes/:id': () => import('../phone/decide/Vote.vue'),
  '/topics/:id': () => import('../phone/topics/Topic.vue'),
  '/hearings/:id': () => import('../phone/topics/Hearing.vue'),
  '/me': () => import('../phone/me/Me.vue'),
  '/notifications': () => import('../phone/notifications/Notifications.vue'),
  '/notifications/:id': () => import('../phone/notifications/Notifications.vue'),
  '/data': () => import('../phone/data/OwnData.vue'),
}
/** One page that knows the addresses of all desks, so that no phone loads their names. */
const desk: Page = () => import('../desk/Desk.vue')
const nearby: Page = () => import('../nearby/Page.vue')
const PAGES: Record<string, Page> = {
  ...PHONE,
  '/volunteers': () => import('../phone/care/Volunteers.vue'),
  '/certificate/:id': () => import('../phone/care/Certificate.vue'),
  '/courtyard/:id': () => import('../phone/courtyard/Courtyard.vue'),
  '/party': () => import('../phone/party/Offers.vue'),
  '/earlier': () => import('./guest/Earlier.vue'),
  '/follow': () => import('./guest/Follow.vue'),
  '/near': () => import('../phone/care/Near.vue'),
  '/nearby': nearby,
  '/nearby/:id': nearby,
  '/cards': () => import('../phone/care/Cards.vue'),
  '/card/:id': () => import('../phone/care/Card.vue'),
  '/desk': desk,
  '/desk/:id': desk,
  '/people': desk,
  '/reference': desk,
  '/accounts': desk,
  '/cockpit': desk,
  '/cockpit/:id': desk,
  '/security': () => import('../desk/Security.vue'),
  '/invitation': () => import('../desk/Invitation.vue'),
  '/second-factor': () => import('../desk/SecondFactor.vue'),
  '/signed-in': () => import('../desk/SignedIn.vue'),
  '/recount': () => import('../recount/Recount.vue'),
  '/recount/:id': () => import('../recount/Recount.vue'),
}
/** What staff with a desk see at the phone's addresses if the window is wide enough. */
const WIDE: Record<string, Page> = { '/': desk }
export const wide = matchMedia('(min-width: 60rem)')
/** Somebody is signed in who works at a desk. */
export const hasDesk = shallowRef(false)
/** What somebody opens who cannot sign in yet, or does not have to. */
const FOR_ANYBODY = [
  'invitation',
  'second-factor',
  'signed-in',
  'recount',
  'near',
  'nearby',
  'card',
  'follow',
  'earlier',
]

/** Return a page that is fetched when it is first shown, and says so if that fails. */
export const lazyPage = (loader: Page): Component => defineAsyncComponent({ loader, errorComponent: NotLoaded })

const components = new Map<Page, Component>()

export const path = shallowRef(location.pathname)

const parts = computed(() => path.value.replace(/\/$/, '').split('/'))

/** The id that the address names. */
export const id = computed(() => parts.value[2] ?? '')

/** The component of the address; an unknown address is the first page. */
export const page = computed(() => {
  const known = parts.value.length > 2 ? `/${parts.value[1]}/:id` : `/${parts.value[1] ?? ''}`
  const name = PAGES[known] ? known : '/'
  const load = (hasDesk.value && wide.matches && WIDE[name]) || PAGES[name]!
  if (!components.has(load)) components.set(load, lazyPage(load))
  return components.get(load)!
})

export const isForAnybody = computed(() => FOR_ANYBODY.includes(parts.value[1] ?? ''))

let isOutdated = false

/** Load the next page anew: there is a newer version of the client. */
export const renew = (): void => void (isOutdated = true)

/** Fetch the code of the phone's pages soon, where no service worker keeps it for the time without a network. */
export function loadAll(): void {
  setTimeout(() => Object.values(PHONE).forEach(load => void load().catch(() => {})), 2000)
}

export function go(to: string, how: 'pushState' | 'replaceState' = 'pushState', state?: object): void {
  if (isOutdated && !state) return location.assign(to)
  if (to !== location.pathname + location.hash) history[how](state ?? null, '', to)
  path.value = location.pathname
  scrollTo(0, 0)
}

addEventListener('popstate', () => (path.value = location.pathname))

// A link stays a plain link: it can be copied, opened in a tab and read aloud.
document.addEventListener('click', event => {
  const link = (event.target as Element).closest?.('a')
  const isOurs =
    link?.origin === location.origin &&
    !link.target &&
    !link.hasAttribute('download') &&
    !/^\/(api|public)(\/|$)/.test(link.pathname)
  if (!isOurs || event.button || event.metaKey || event.ctrlKey || event.shiftKey) return
  event.preventDefault()
  go(link.pathname + link.search + link.hash)
})
