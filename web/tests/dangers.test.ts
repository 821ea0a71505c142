import { expect, test, vi } from 'vitest'
import { nextTick } from 'vue'
import { refreshAll } from '../src/api/query'
import DangerAlarm from '../src/case/alarms/DangerAlarm.vue'
import { undo } from '../src/case/centre/triageDecisions'
import DangerQuestion from '../src/case/danger/DangerQuestion.vue'
import RescuerPhone from '../src/case/danger/RescuerPhone.vue'
import { pressKeys } from './controls'
import { mount, openAs } from './pages'
import { fakeServer, json, offline } from './server'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/case/centre/CallInDanger.vue', () => ({ __esModule: true, default: () => null }))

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
  mount(page, DangerAlarm, { selectedIds: ['煤气味'] })
  const asked = () => page.querySelector('[data-danger]')?.getAttribute('data-danger')
  await waitUntil(asked)
  items.push(danger('着火了', 1))
  refreshAll()
  await waitFor(() => expect(page.textContent).toMatch(/新险情\s*着火了.*有人落水.*电梯困人/s))
  expect(asked()).toBe('煤气味')
  page.querySelector<HTMLElement>('.other-dangers button')!.click()
  await nextTick()
  expect(asked()).toBe('着火了')
})

test('a danger that arrives does not take the place of the one that is being read', async () => {
  const items = [danger('着火了', 2)]
  fakeServer(() => json({ items }))
  const page = document.createElement('div')
  mount(page, DangerAlarm)
  await waitUntil(() => page.querySelector('[data-danger]'))
  items.unshift(danger('老人晕倒', 3))
  refreshAll()
  await waitFor(() => expect(page.textContent).toMatch(/新险情\s*老人晕倒/))
  expect(page.querySelector('[data-danger]')!.getAttribute('data-danger')).toBe('着火了')
})

test('a dispatcher who cannot confirm a danger is told to use the telephone', async () => {
  fakeServer(({ method }) => (method === 'POST' ? offline() : json({ items: [danger('煤气味', 2)] })))
  const page = document.createElement('div')
  mount(page, DangerAlarm)
  const confirm = await waitUntil(() => page.querySelector<HTMLElement>('.main:not([disabled])'))
  confirm.click()
  await waitFor(() => expect(page.querySelector('.fault')?.textContent).toContain('119'))
})

test('a dismissal can be undone, a confirmation is sent at once, and neither key hits the next danger', async () => {
  const { received } = fakeServer(() => json({ items: [danger('gas', 2), danger('lift', 3)] }))
  const posted = () => received.filter(({ method }) => method === 'POST').map(({ path }) => path)
  const page = document.createElement('div')
  mount(page, DangerAlarm)
  const isReady = () => page.querySelector('.main:not([disabled])')
  await waitUntil(isReady)
  await pressKeys('y', 'b', 'i', 'i', 'd')
  expect([posted(), undo(), undo()]).toEqual([[], ['gas'], []])
  await waitUntil(isReady)
  expect(page.textContent).not.toContain('已排除')
  await pressKeys('d')
  expect(posted()).toEqual(['/cases/lift/danger/confirmation'])
})

test('a dismissal that may be meant for the selected report asks which danger it would hit', async () => {
  const answers = { '/desks/dangers': { items: [danger('煤气泄漏', 2)] } }
  const { says, press, page } = openAs('dispatcher', DangerAlarm, { selectedIds: ['长椅松了'] }, answers)
  await says('这不是您在下方选中的上报')
  await press('不是危险')
  expect([page.querySelector('.which')!.textContent, undo()]).toEqual([expect.stringContaining('煤气泄漏'), []])
  await press('是，排除这一件')
  await waitFor(() => expect(undo()).toEqual(['煤气泄漏']))
})

test.each([
  [{ transcribed: true }, '出自机器转写'],
  [{ denied: true }, '上报人答复：没有'],
  [{ confirms_at: '2099-01-01T00:00:00Z', state: 'reported' }, '自动视为确认'],
])('the alarm explains a danger with %o', async (facts, words) => {
  await openAs(
    'dispatcher',
    DangerAlarm,
    {},
    { '/desks/dangers': { items: [{ ...danger('晕倒', 2), ...facts }] } },
  ).says(words)
})

test('a reporter who has said that there is no danger can change her answer', async () => {
  const { press, posts } = openAs('resident', DangerQuestion, { of: 'c' })
  await press('没有')
  await press('改为有危险')
  await posts(['/cases/c/danger/statement', { in_danger: false }], ['/cases/c/danger/statement', { in_danger: true }])
})

test('the rescuer’s duty number can be dialled', async () => {
  const props = { department: 'YJJ', community: 'c02', name: '应急管理局' }
  const answers = { '/duty-phones': { phones: { YJJ: '010-12345678' } } }
  await openAs('dispatcher', RescuerPhone, props, answers).says('应急管理局值班电话 010-12345678')
})
