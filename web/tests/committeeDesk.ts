import { expect } from 'vitest'
import { type Component } from 'vue'
import { account } from '../src/session/session'
import { mount } from './pages'
import { fakeServer, json, refusal } from './server'
import { waitFor } from './waiting'

/** Show a component to a residents' committee, with the server's answers by path. */
export function show(component: Component, props: Record<string, unknown>, answers: Record<string, object>) {
  account.value = { community: 'c02', roles: ['committee'] } as typeof account.value
  const { received } = fakeServer(({ path }) => (answers[path] ? json(answers[path]) : refusal(404, 'not_found')))
  const page = document.createElement('div')
  mount(page, component, props)
  return {
    page,
    says: (text: string) => waitFor(() => expect(page.textContent).toContain(text)),
    sent: () => received.filter(({ method }) => method === 'POST').map(({ body }) => body),
  }
}
