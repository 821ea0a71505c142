import { expect, onTestFinished } from 'vitest'
import { nextTick, type Component } from 'vue'
import { account } from '../src/session/session'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor, waitUntil } from './waiting'

/** Use a page as a person does: by the labels of its fields and buttons, once they are there. */
export function byLabel(page: Element) {
  const find = <Found extends HTMLElement>(selector: string, name: string) =>
    [...page.querySelectorAll<Found>(selector)].find(each =>
      (each.getAttribute('aria-label') ?? each.textContent).trim().startsWith(name),
    )
  const findButton = (name: string) =>
    find<HTMLButtonElement>('form button', name) ?? find<HTMLButtonElement>('button', name)
  const field = (name: string) =>
    waitFor(() => {
      const label = find<HTMLLabelElement>('label', name)
      const control = label
        ? (label.querySelector('input') ?? page.querySelector(`[id="${label.htmlFor}"]`))
        : find('input[aria-label], select[aria-label]', name)
      if (!control) throw new Error(`No field ${name} in: ${page.textContent}`)
      return control as HTMLInputElement
    })
  async function changed(control: Element) {
    for (const type of ['input', 'change']) control.dispatchEvent(new Event(type, { bubbles: true }))
    await nextTick()
  }
  return {
    findButton,
    field,
    says: (text: string) => waitFor(() => expect(page.textContent).toContain(text)),
    async fill(name: string, value: string) {
      const control = await field(name)
      if (control.tagName === 'SELECT') await waitUntil(() => control.querySelector(`option[value="${value}"]`))
      control.value = value
      await changed(control)
    },
    async attach(name: string, file: File) {
      const control = await field(name)
      control.required = false
      Object.defineProperty(control, 'files', { value: [file], configurable: true })
      await changed(control)
    },
    async tick(name: string) {
      ;(await field(name)).click()
      await nextTick()
    },
    async press(name: string) {
      await waitFor(() => expect(findButton(name)?.disabled, `${name} in: ${page.textContent}`).toBe(false))
      findButton(name)!.click()
      await nextTick()
    },
  }
}

/**
 * Show a component to somebody of community c02. `answers` may be changed later; its keys are paths, with or without
 * their query or a method before them. Anything else is an empty list.
 */
export function openAs(role: string, component: Component, answers: Record<string, object> = {}, props = {}) {
  account.value = { account_id: 'me', roles: [role], community: 'c02' } as typeof account.value
  const { received } = fakeServer(({ method, path }) => {
    const answer = answers[`${method} ${path}`] ?? answers[path] ?? answers[path.split('?')[0]!]
    return answer instanceof Response ? answer.clone() : json(answer ?? { items: [], entries: [], next_cursor: null })
  })
  const page = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => page.remove())
  const close = mount(page, component, props)
  const bodies = (path: string) =>
    received
      .filter(each => each.method !== 'GET' && each.path === path)
      .map(({ body }) => (body instanceof FormData ? Object.fromEntries(body) : body))
  return {
    ...byLabel(page),
    page,
    close,
    received,
    bodies,
    /** Wait until exactly these bodies, or larger ones, have been sent to a path. */
    sends: (path: string, ...expected: object[]) => waitFor(() => expect(bodies(path)).toMatchObject(expected)),
  }
}
