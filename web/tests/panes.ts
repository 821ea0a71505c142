import { onTestFinished, vi } from 'vitest'
import type { Component } from 'vue'
import { account } from '../src/session/session'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitUntil } from './waiting'

export const AT = '2026-03-02T01:00:00Z'
export const TODO = { key: 'c', subject_id: 'c', case_id: 'c', order_id: 'o' }

export const steps = (...names: string[]) => names.map(step => ({ step, needs: [] }))
export const caseView = (changes: object = {}) => ({
  case_id: 'c',
  number: '140303-1',
  text: '路灯不亮',
  state: 'checked',
  step: 4,
  version: 3,
  reported_at: AT,
  updated_at: AT,
  evidence: [],
  co_handlers: [],
  actions: [],
  ...changes,
})
export const orderView = (changes: object = {}) => ({
  order_id: 'o',
  case_id: 'c',
  number: '140303-1',
  department: 'CGJ',
  state: 'signed',
  cycle: 1,
  version: 2,
  offered_at: AT,
  co_handlers: [],
  actions: [],
  ...changes,
})

export const press = (key: string) => document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))

/** Open a pane of 待办. `answers` has the server's answers by path, and may be changed later. */
export function openPane(
  pane: Component,
  role: string,
  answers: Record<string, object>,
  props: object = { todo: TODO },
) {
  account.value = { roles: [role] } as typeof account.value
  const server = fakeServer(({ path }) => {
    const answer = answers[path] ?? { items: [], entries: [] }
    return answer instanceof Response ? answer.clone() : json(answer)
  })
  const page = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => page.remove())
  const onDone = vi.fn()
  const unmount = mount(page, pane, { onDone, ...props })
  const find = (text: string) => [...page.querySelectorAll('button')].find(each => each.textContent?.includes(text))
  return {
    page,
    unmount,
    received: server.received,
    onDone,
    find,
    button: (text: string) => waitUntil(() => find(text)),
    posted: () => server.received.filter(({ method }) => method === 'POST').map(({ path, body }) => [path, body]),
  }
}
