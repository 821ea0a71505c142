import { expect } from 'vitest'
import type { Component } from 'vue'
import type { Todo } from '../src/api/types'
import { account } from '../src/session/session'
import { within } from './controls'
import { mount, newPage } from './pages'
import { fakeServer, json, refusal } from './server'
import { waitFor } from './waiting'

export const inHours = (hours: number): string => new Date(Date.now() + hours * 3_600_000).toISOString()

export const todo = (key: string, kind: Todo['kind'], more: Partial<Todo> = {}): Todo => ({
  key,
  kind,
  subject_id: key,
  title: key,
  since: '2026-03-02T01:00:00Z',
  late: false,
  danger: false,
  confidential: false,
  ...more,
})

export const lateTodo = (key: string, kind: Todo['kind'], hours = 1): Todo =>
  todo(key, kind, { late: true, due_at: inHours(-hours) })

/** What the fake server has. A test may change it and refresh. */
export interface World {
  todos: Todo[]
  missing?: string[]
  reports?: object[]
  /** Set if there are more reports. */
  nextCursor?: string | null
  /** Further answers by route. */
  answers?: Record<string, object>
}

function todoPage({ todos, missing = [] }: World, parameters: URLSearchParams) {
  const kinds = parameters.get('kind')?.split(',')
  const matching = todos.filter(each => kinds?.includes(each.kind) ?? true)
  const limit = Number(parameters.get('limit'))
  const counts = [...new Set(todos.map(each => each.kind))].map(kind => ({
    kind,
    waiting: todos.filter(each => each.kind === kind).length,
    late: todos.filter(each => each.kind === kind && each.late).length,
  }))
  return { items: matching.slice(0, limit), counts, missing, next_cursor: matching[limit] ? 'more' : null, names: {} }
}

/** Show a list of to-dos at `/desk` with the given hash. */
export function showTodos(component: Component, world: World, hash = '', state: object | null = null) {
  account.value = { roles: [world.reports ? 'dispatcher' : 'clerk'] } as typeof account.value
  history.replaceState(state, '', `/desk${hash}`)
  const { received } = fakeServer(({ path }) => {
    const [route, query] = path.split('?')
    if (route === '/desks/todos') return json(todoPage(world, new URLSearchParams(query)))
    if (route === '/desks/triage')
      return json({ items: world.reports, next_cursor: world.nextCursor ?? null, names: {} })
    if (world.answers?.[route!]) return json(world.answers[route!]!)
    return refusal(404, 'not_found')
  })
  const page = newPage()
  const unmount = mount(page, component)
  const texts = (selector: string) =>
    [...page.querySelectorAll(selector)].map(each => each.textContent.replace(/\s+/g, ''))
  const current = () => page.querySelector('.queue [aria-current]')?.closest('li')?.dataset.todo
  return {
    page,
    received,
    unmount,
    texts,
    current,
    rows: () => [...page.querySelectorAll<HTMLElement>('[data-todo]')].map(row => row.dataset.todo),
    chips: () => texts('.filter-chips button'),
    opens: (key: string) => waitFor(() => expect(current()).toBe(key)),
    press: within(page).press,
  }
}
