import { expect, test, vi } from 'vitest'
import { createApp } from 'vue'
import Find from '../src/desk/search/FindCalls.vue'
import { fakeServer, json } from './server'

const WAIT = { timeout: 4000 }
vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: object, { slots }: { slots: { default: () => unknown } }) => slots.default(),
}))

test('the case of an earlier caller is not shown while a search is under way', async () => {
  const earlier = { case_id: 'c', excerpt: '路灯不亮', state: 'reported', reported_at: '2026-03-02T01:00:00Z' }
  const server = fakeServer(({ path }) =>
    path.startsWith('/cases') ? json({ items: [earlier] }) : new Promise(() => undefined),
  )
  const page = document.createElement('div')
  createApp(Find).mount(page)
  await vi.waitUntil(() => page.querySelector('a[href="/cases/c"]'), WAIT)
  page.querySelector('input')!.value = '井盖'
  page.querySelector('input')!.dispatchEvent(new Event('input'))
  await vi.waitUntil(() => server.received.some(({ path }) => path === '/calls/search'), WAIT)
  expect(page.querySelector('a[href="/cases/c"]')).toBeNull()
})

test('Back returns to the words that were searched for, and a new visit does not', async () => {
  const server = fakeServer(() => json({ items: [] }))
  function open() {
    const page = document.createElement('div')
    createApp(Find).mount(page)
    return page.querySelector('input')!
  }
  const field = open()
  field.value = '下水道'
  field.dispatchEvent(new Event('input'))
  await vi.waitUntil(() => JSON.stringify(server.received).includes('下水道'), WAIT)
  expect(open().value).toBe('下水道')
  expect(JSON.stringify(history.state)).not.toContain('下水道')
  history.pushState(null, '')
  expect(open().value).toBe('')
})
