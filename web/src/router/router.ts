import { computed, defineAsyncComponent, shallowRef, type Component } from 'vue'
import NotLoaded from './NotLoaded.vue'

export type Page = () => Promise<{ default: Component }>

export const wideScreen = matchMedia('(min-width: 60rem)')
/** Whether the signed-in user works at a desk. */
export const hasDesk = shallowRef(false)

/** The frame that phone pages get instead of their own, for desk staff on a wide screen. The app sets it. */
export const deskFrame = shallowRef<Component>()

/** Wrap a lazily loaded page, with an error page in case loading fails. */
export const lazyPage = (loader: Page): Component => defineAsyncComponent({ loader, errorComponent: NotLoaded })

export const path = shallowRef(location.pathname)

/** Pages for a wall or a projector, which have no controls and show no personal data. */
export const DISPLAY_PATHS = ['/cockpit/wall', '/desk/floor']

export const pathSegments = computed(() => path.value.replace(/\/$/, '').split('/'))

/** The `:id` segment of the current path. */
export const id = computed(() => pathSegments.value[2] ?? '')

let isOutdated = false

/** Make the next navigation a full page load, to pick up a new version of the client. */
export const markOutdated = (): void => void (isOutdated = true)

export function navigate(to: string, how: 'pushState' | 'replaceState' = 'pushState', state?: object): void {
  if (isOutdated && !state) return location.assign(to)
  if (to !== location.pathname + location.hash) history[how](state ?? null, '', to)
  const staysOnPage = path.value === location.pathname
  path.value = location.pathname
  // The history API changes the hash silently.
  if (staysOnPage) dispatchEvent(new Event('hashchange'))
  scrollTo(0, 0)
}

addEventListener('popstate', () => (path.value = location.pathname))

// Intercept clicks on internal links. They stay real links, which can be copied or opened in a tab.
document.addEventListener('click', event => {
  const link = (event.target as Element).closest?.('a')
  const isClientRoute =
    link?.origin === location.origin &&
    !link.target &&
    !link.hasAttribute('download') &&
    !/^\/(api|public)(\/|$)/.test(link.pathname)
  const isModifiedClick = event.button || event.metaKey || event.ctrlKey || event.shiftKey
  if (!isClientRoute || isModifiedClick) return
  event.preventDefault()
  navigate(link.pathname + link.search + link.hash)
})
