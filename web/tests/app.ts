import { expect, onTestFinished, vi } from 'vitest'
import { nextTick } from 'vue'
import App from '../src/app/App.vue'
import { uuid } from '../src/lib/uuid'
import { navigate, wideScreen } from '../src/router/router'
import { account } from '../src/session/session'
import { saveLocal } from '../src/storage/store'
import { mount } from './pages'
import { fakeServer, json, refusal, type Received } from './server'
import { waitFor, waitUntil } from './waiting'

/** The server's answers by route, without the query. A test may change them later. */
export type Answers = Record<string, object | ((request: Received) => Response | Promise<Response>)>

export const neverAnswered = () => new Promise<Response>(() => {})

export const textsOf = (selector: string): string[] =>
  [...document.querySelectorAll(selector)].map(each => each.textContent.trim())

/** Wait for an element that matches a selector and contains a text. */
export async function find<Found extends Element = HTMLInputElement>(selector: string, text = ''): Promise<Found> {
  // Compiling a page can take longer than the wait for its content may.
  await vi.dynamicImportSettled()
  return waitFor(() => {
    const found = [...document.querySelectorAll<Found>(selector)].find(each => each.textContent.includes(text))
    if (!found) throw new Error(`No ${selector} with “${text}” in: ${document.body.textContent}`)
    return found
  })
}

export const says = (text: string, selector = 'body') => find(selector, text)

export async function click(text: string, selector = 'button:not([disabled])'): Promise<void> {
  ;(await find(selector, text)).click()
  await nextTick()
}

export async function findField(label: string): Promise<HTMLInputElement> {
  return (await find<HTMLLabelElement>('label', label)).control as HTMLInputElement
}

export async function fill(field: Promise<HTMLInputElement>, value: string): Promise<void> {
  const element = await field
  element.value = value
  for (const event of ['input', 'change']) element.dispatchEvent(new Event(event, { bubbles: true }))
  await nextTick()
}

/** Open the whole client at an address, on a device that has stored nothing. Without a role, nobody is signed in. */
export async function openApp(address: string, role: string | null, answers: Answers = {}, { isWide = false } = {}) {
  const me = { account_id: uuid(), display_name: '李明', roles: [role] }
  const { received } = fakeServer(async request => {
    const route = request.path.split('?')[0]!
    const answer = answers[route]
    if (answer) return typeof answer === 'function' ? answer(request) : json(answer)
    if (route === '/me') return role ? json({ account: me }) : refusal(401, 'unauthenticated')
    return route.startsWith('/reference/') ? json({ items: [] }) : refusal(404, 'not_found')
  })
  vi.stubGlobal(
    'EventSource',
    class extends EventTarget {
      close() {}
    },
  )
  vi.spyOn(wideScreen, 'matches', 'get').mockReturnValue(isWide)
  account.value = null
  await Promise.all(['account', 'places', 'categories'].map(name => saveLocal(name, undefined)))
  navigate(address)
  const page = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => page.remove())
  let close = mount(page, App)
  await waitUntil(() => account.value || !role)
  await vi.dynamicImportSettled()
  const posted = () => received.filter(({ method }) => method === 'POST')
  return {
    posted,
    /** Wait for a POST whose path has this end, and return the body of the last one. */
    sent: (end: string) =>
      waitFor(() => {
        const bodies = posted().flatMap(({ path, body }) => (path.endsWith(end) ? [body] : []))
        expect(bodies, `requests to ${end}`).not.toEqual([])
        return bodies.pop()
      }),
    /** Show the page anew, from what the device has stored. */
    reopen() {
      close()
      close = mount(page, App)
    },
  }
}
