import { expect, onTestFinished, vi } from 'vitest'
import { createApp, type Component } from 'vue'
import { account } from '../src/shell/session'
import { fakeServer, json, refusal } from './server'

/** Show a component to a residents' committee, with the server's answers by path. */
export function show(component: Component, props: Record<string, unknown>, answers: Record<string, object>) {
  account.value = { community: 'c02', roles: ['committee'] } as typeof account.value
  const { received } = fakeServer(({ path }) => (answers[path] ? json(answers[path]) : refusal(404, 'not_found')))
  const page = document.createElement('div')
  const app = createApp(component, props)
  app.mount(page)
  onTestFinished(() => app.unmount())
  return {
    page,
    says: (text: string) => vi.waitFor(() => expect(page.textContent).toContain(text), 4000),
    sent: () => received.filter(({ method }) => method === 'POST').map(({ body }) => body),
  }
}
