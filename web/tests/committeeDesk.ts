import { expect } from 'vitest'
import { nextTick, type Component } from 'vue'
import { account } from '../src/session/session'
import { fill } from './controls'
import { mount } from './pages'
import { fakeServer, json, refusal } from './server'
import { waitFor, waitUntil } from './waiting'

/** Show a component, by default to a residents' committee. `answers` has the server's by path, and may change later. */
export function show(
  component: Component,
  props: Record<string, unknown>,
  answers: Record<string, object>,
  role = 'committee',
) {
  account.value = { community: 'c02', roles: [role] } as typeof account.value
  const { received } = fakeServer(({ path }) => {
    const answer = answers[path] ?? refusal(404, 'not_found')
    return answer instanceof Response ? answer.clone() : json(answer)
  })
  const page = document.createElement('div')
  const unmount = mount(page, component, props)
  const posts = () => received.filter(({ method, path }) => method === 'POST' && !path.endsWith('/search'))
  const find = (selector: string, text: string) =>
    waitUntil(() => [...page.querySelectorAll<HTMLElement>(selector)].find(each => each.textContent.includes(text)))

  /** Tick the box or the choice with this label. */
  async function tick(label: string): Promise<void> {
    const input = (await find('label', label)).querySelector('input')!
    input.checked = !input.checked
    input.dispatchEvent(new Event('change', { bubbles: true }))
    await nextTick()
  }

  /** Press a button. The page is not in the document, where a button would submit its form by itself. */
  async function press(label: string): Promise<void> {
    const button = await find('button:not([disabled])', label)
    if (button.getAttribute('type') === 'button') button.click()
    else button.closest('form')!.dispatchEvent(new Event('submit'))
    await nextTick()
  }

  return {
    ...{ page, unmount, tick, press },
    fill: (label: string, value: string) => fill(page, label, value),
    says: (text: string) => waitFor(() => expect(page.textContent).toContain(text)),
    sent: () => received.filter(({ method }) => method === 'POST').map(({ body }) => body),
    /** Wait until these paths and bodies have been posted, leaving out searches. */
    posts: (...expected: [string, object][]) =>
      waitFor(() => expect(posts().map(({ path, body }) => [path, body])).toMatchObject(expected)),
  }
}
