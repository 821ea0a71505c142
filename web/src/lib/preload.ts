import { defineAsyncComponent, shallowRef, type Component, type ShallowRef } from 'vue'
import { afterPageLoads } from '../api/query'

/** Load a component in the background. Once loaded it renders synchronously, so that a dialog can focus it. */
export function preloadComponent<T extends Component>(load: () => Promise<{ default: T }>): ShallowRef<T> {
  const component = shallowRef(defineAsyncComponent(load)) as ShallowRef<T>
  load().then(
    loaded => (component.value = loaded.default),
    () => {},
  )
  return component
}

/** Load a lesser part of a page only after the page's main data, so that it does not delay them on a slow line. */
export const deferredComponent = <T extends Component>(load: () => Promise<{ default: T }>): T =>
  defineAsyncComponent(() => afterPageLoads().then(load))
