import { defineAsyncComponent, shallowRef, type Component, type ShallowRef } from 'vue'

/**
 * A component that is fetched at once, though the page does not wait for it. Once fetched it is drawn without delay, so
 * that a dialog which opens with it can give it the focus.
 */
export function preloadComponent<T extends Component>(load: () => Promise<{ default: T }>): ShallowRef<T> {
  const component = shallowRef(defineAsyncComponent(load)) as ShallowRef<T>
  load().then(
    found => (component.value = found.default),
    () => {},
  )
  return component
}
