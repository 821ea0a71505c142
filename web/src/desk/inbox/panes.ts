import type { Component } from 'vue'
import { lazyPage, type Page as Loader } from '../../router/router'

const components = new Map<Loader, Component>()

/** Return the same component for the same loader, so that a refresh of the list keeps what is typed in it. */
export function componentOf(load: Loader): Component {
  if (!components.has(load)) components.set(load, lazyPage(load))
  return components.get(load)!
}
