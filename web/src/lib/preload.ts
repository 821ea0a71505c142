import { defineAsyncComponent, shallowRef, type Component, type ShallowRef } from 'vue'

/** Load a component in the background. Once loaded it renders synchronously, so that a dialog can focus it. */
export function preloadComponent<T extends Component>(load: () => Promise<{ default: T }>): ShallowRef<T> {
  const component = shallowRef(defineAsyncComponent(load)) as ShallowRef<T>
  load().then(
    loaded => (component.value = loaded.default),
    () => {},
  )
  return component
}
