import { expect, test, vi } from 'vitest'
import { createApp, nextTick } from 'vue'
import { refreshAll } from '../src/api/answers'
import Dangers from '../src/desk/danger/Dangers.vue'
import { fakeServer, json, offline } from './server'

vi.mock('../src/case/centre/CallInDanger.vue', () => ({ __esModule: true, default: () => null }))

const WAIT = { timeout: 4000 }
const danger = (text: string, hour: number) => ({
  case_id: text,
  text,
  version: 1,
  reported_at: `2026-03-02T0${hour}:00:00Z`,
})

test('a new danger is not hidden behind a selected one, even if it was added to an old report', async () => {
  const items = [danger('煤气味', 2), danger('电梯困人', 3), danger('有人落水', 4)]
  fakeServer(() => json({ items }))
  const page = document.createElement('div')
  const app = createApp(Dangers, { chosen: ['煤气味'] })
  app.mount(page)
  const asked = () => page.querySelector('[data-danger]')?.getAttribute('data-danger')
  await vi.waitUntil(asked, WAIT)
  items.push(danger('着火了', 1))
  refreshAll()
  await vi.waitFor(() => expect(page.textContent).toMatch(/新险情\s*着火了.*有人落水.*电梯困人/s), WAIT)
  expect(asked()).toBe('煤气味')
  page.querySelector<HTMLElement>('.other-dangers button')!.click()
  await nextTick()
  expect(asked()).toBe('着火了')
  app.unmount()
})

test('a danger that arrives does not take the place of the one that is being read', async () => {
  const items = [danger('着火了', 2)]
  fakeServer(() => json({ items }))
  const page = document.createElement('div')
  const app = createApp(Dangers)
  app.mount(page)
  await vi.waitUntil(() => page.querySelector('[data-danger]'), WAIT)
  items.unshift(danger('老人晕倒', 3))
  refreshAll()
  await vi.waitFor(() => expect(page.textContent).toMatch(/新险情\s*老人晕倒/), WAIT)
  expect(page.querySelector('[data-danger]')!.getAttribute('data-danger')).toBe('着火了')
  app.unmount()
})

test('a dispatcher who cannot confirm a danger is told to use the telephone', async () => {
  fakeServer(({ method }) => (method === 'POST' ? offline() : json({ items: [danger('煤气味', 2)] })))
  const page = document.createElement('div')
  const app = createApp(Dangers)
  app.mount(page)
  const confirm = await vi.waitUntil(() => page.querySelector<HTMLElement>('.main:not([disabled])'), WAIT)
  confirm.click()
  await vi.waitFor(() => expect(page.querySelector('.fault')?.textContent).toContain('119'), WAIT)
  app.unmount()
})
