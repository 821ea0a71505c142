import { expect, onTestFinished } from 'vitest'
import { nextTick, type Component } from 'vue'
import { callAs } from '../src/api/call'
import { uuid } from '../src/lib/uuid'
import { openOutbox } from '../src/outbox/outbox'
import { account } from '../src/session/session'
import { mount } from './pages'
import { fakeServer, json, offline } from './server'
import { waitFor, waitUntil } from './waiting'

/**
 * Open a page for a new account with an empty outbox, or without a role for a visitor. `answers` has the server's
 * answers by path without the query, and may be changed later.
 */
export async function openAs(
  role: string | null,
  component: Component,
  props: Record<string, unknown> = {},
  answers: Record<string, object> = {},
) {
  const server = fakeServer(({ path }) => {
    // A session that has started reads its account again, which may happen during the next test.
    if (path === '/me') offline()
    const answer = answers[path.split('?')[0]!] ?? { items: [], entries: [], grids: [], households: {} }
    return answer instanceof Response ? answer.clone() : json(answer)
  })
  const owner = uuid()
  callAs(owner)
  account.value = role ? ({ account_id: owner, roles: [role] } as typeof account.value) : null
  await openOutbox(owner)
  const page = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => page.remove())
  const close = mount(page, component, props)
  const find = (selector: string, text = '') =>
    waitUntil(() =>
      [...page.querySelectorAll<HTMLInputElement>(selector)].find(each => each.textContent.includes(text)),
    )
  return {
    page,
    server,
    close,
    find,
    says: (text: string | RegExp) => waitFor(() => expect(page.textContent).toMatch(text)),
    async tap(text: string) {
      const control = await find('button, label', text)
      ;(control.querySelector('input') ?? control).click()
      await nextTick()
    },
    /** Type into the field with this label, or with this selector. */
    async type(field: string, text: string) {
      const id = /^[#[]/.test(field) ? '' : (await find('label', field)).getAttribute('for')
      const input = await find(id ? `[id="${id}"]` : field)
      input.value = text
      input.dispatchEvent(new Event('input', { bubbles: true }))
      await nextTick()
    },
    submit: async (selector = 'form') => void (await find(selector)).dispatchEvent(new Event('submit')),
    /** Wait for a POST to a path with this ending, and return its body. */
    sent: async (ending: string) =>
      (await waitUntil(() => server.received.find(({ method, path }) => method === 'POST' && path.endsWith(ending))))
        .body as Record<string, unknown>,
  }
}
