import { onTestFinished } from 'vitest'
import { createApp, type Component } from 'vue'
import { account } from '../src/session/session'
import { within } from './controls'
import { answerWith, json, offline, type Answers } from './server'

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

/** Add an element to the document until the test ends. */
export function newPage(): HTMLElement {
  const page = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => page.remove())
  return page
}

const COMMUNITY_ROLES: unknown[] = ['clerk', 'committee', 'grid_worker', 'resident']

/**
 * Mount a component for a role, which is in community c02 if it has one, or for a visitor. A path without an answer
 * gives an empty list.
 */
export function openAs(role: string | null, component: Component, props: object = {}, answers: Answers = {}) {
  const community = COMMUNITY_ROLES.includes(role) ? 'c02' : undefined
  account.value = role ? ({ account_id: 'me', roles: [role], community } as typeof account.value) : null
  return openPage(component, props, answers)
}

/** Like `openAs`, for whoever is signed in. */
export function openPage(component: Component, props: object, answers: Answers) {
  const requests = answerWith(answers, ({ path }) =>
    // A session that has started reads its account again, which may happen during the next test.
    path === '/me' ? offline() : json({ items: [], entries: [], grids: [], households: {}, next_cursor: null }),
  )
  const page = newPage()
  return { page, unmount: mount(page, component, { ...props }), ...within(page), ...requests }
}
