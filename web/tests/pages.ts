import { onTestFinished } from 'vitest'
import { createApp, type Component } from 'vue'

/**
 * Mount a component until the returned function is called, or else until the test ends. One that stayed would send its
 * requests to the server of a later test.
 */
export function mount(page: Element, component: Component, props: Record<string, unknown> = {}): () => void {
  const app = createApp(component, props)
  app.mount(page)
  let isMounted = true
  function unmount() {
    if (isMounted) app.unmount()
    isMounted = false
  }
  onTestFinished(unmount)
  return unmount
}
