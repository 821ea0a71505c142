import { computed, defineAsyncComponent, shallowRef, type Component } from 'vue'
import NotLoaded from './NotLoaded.vue'

export type Page = () => Promise<{ default: Component }>

export const wide = matchMedia('(min-width: 60rem)')
/** Somebody is signed in who works at a desk. */
export const hasDesk = shallowRef(false)

/** Return a page that is fetched when it is first shown, and says so if that fails. */
export const lazyPage = (loader: Page): Component => defineAsyncComponent({ loader, errorComponent: NotLoaded })

export const path = shallowRef(location.pathname)

export const pathSegments = computed(() => path.value.replace(/\/$/, '').split('/'))

/** The id that the address names. */
export const id = computed(() => pathSegments.value[2] ?? '')

let isOutdated = false

/** Load the next page anew: there is a newer version of the client. */
export const markOutdated = (): void => void (isOutdated = true)

export function navigate(to: string, how: 'pushState' | 'replaceState' = 'pushState', state?: object): void {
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
  navigate(link.pathname + link.search + link.hash)
})
