import { expect, test, vi } from 'vitest'
import type { DemoLogin } from '../src/api/types'
import DemoBar from '../src/demo/DemoBar.vue'
import { isInHandset } from '../src/demo/handset'
import { stage, tour } from '../src/demo/progress'
import { switchTo } from '../src/demo/roles'
import type { Stage } from '../src/demo/stage'
import { switching, switchRole } from '../src/demo/switching'
import Welcome from '../src/demo/Welcome.vue'
import { findHome } from '../src/desk/desks'
import { navigate, path } from '../src/router/router'
import { account } from '../src/session/session'
import { within } from './controls'
import { mount, openAs } from './pages'
import { fakeServer, json, refusal } from './server'
import { waitFor } from './waiting'

vi.mock('../src/demo/roles', async original => ({
  ...(await original<object>()),
  switchTo: vi.fn(() => Promise.reject(new Error('The page is replaced.'))),
}))

const CLASSIFY: Stage = { task: 'classify', step: 2, role: 'dispatcher', address: '/desk#triage/c' }
const ORDERS = { items: [{ order_id: 'o', cycle: 2, state: 'offered', department: 'ZJJ' }] }

/** Open the demo's bar on some other page, as after a reload during the tour. */
function resume(role: string, opened: Stage, fields: object) {
  tour.value = { begunAt: 0, report: { case_id: 'c', number: '1' }, token: 't', opened, before: {} as never }
  stage.value = null
  switching.error = ''
  navigate('/messages')
  const view = { case_id: 'c', cycle: 2, ...fields }
  const answers = { '/cases/c': view, '/cases/c/orders': ORDERS, '/sessions': { token: 't' } }
  const pane = openAs(role, DemoBar, {}, answers)
  return { ...pane, says: within(pane.page).says }
}

test('a visitor who has wandered off is led back to the step', async () => {
  const { button, says } = resume('dispatcher', CLASSIFY, { state: 'reported' })
  dispatchEvent(new PopStateEvent('popstate'))
  await says('不在当前页面上')
  ;(await button('回到这一步')).click()
  await waitFor(() => expect(path.value).toBe('/desk'))
})

test('a tour that was left goes on in the role that the case waits for', async () => {
  const { button } = resume('hotline', CLASSIFY, { state: 'classified', lead: 'ZJJ' })
  for (const label of ['退出导览', '继续导览', '切换为区直部门']) (await button(label)).click()
  await waitFor(() =>
    expect(switchTo).toHaveBeenCalledWith('officer-zjj', expect.stringMatching(/^.orders.o/), 'replaceState'),
  )
})

test('a failed check is told as a rework', async () => {
  const check: Stage = { task: 'check', step: 4, role: 'grid_worker', address: '/cases/c' }
  await resume('grid_worker', check, { state: 'classified', lead: 'ZJJ' }).says('退回承办单位重办')
})

test('a merge is named, and the tour can only begin again', async () => {
  const { page, says } = resume('dispatcher', CLASSIFY, { state: 'merged' })
  await says('已并入另一件')
  const buttons = page.querySelectorAll<HTMLElement>('.guide button')
  expect([...buttons].map(each => each.textContent)).toEqual(['重新开始'])
  buttons[0]!.click()
  await waitFor(() => expect(switchTo).toHaveBeenCalledWith('resident', '/report', 'pushState'))
})

test('without the tour, a role is the one that has the visitor’s report', async () => {
  localStorage.lastDemoReport = 'c'
  const view = { case_id: 'c', cycle: 2, state: 'classified', lead: 'ZJJ' }
  fakeServer(({ path }) => json(path === '/cases/c' ? view : { ...ORDERS, token: 't' }))
  await switchRole({ login: 'officer-cgj', role: 'department' } as DemoLogin)
  expect(switchTo).toHaveBeenLastCalledWith('officer-zjj', '/orders/o')
})

test('the first page waits for a system that is starting', async () => {
  const people = { items: [{ login: 'resident', role: 'resident', display_name: '李明' }] }
  let refusals = 1
  fakeServer(({ path }) => (path === '/sessions/demo' && refusals-- ? refusal(503, 'unavailable') : json(people)))
  const page = document.createElement('div')
  mount(page, Welcome)
  await waitFor(() => expect(page.textContent).toContain('李明'))
})

test('who signs in by the ordinary form arrives on the home page', async () => {
  tour.value = null
  navigate('/sign-in')
  openAs('grid_worker', DemoBar)
  await waitFor(() => expect(path.value).toBe('/'))
})

test.each([
  ['clerk', '/desk'],
  ['hotline', '/desk/window'],
  ['inspector', '/cockpit'],
  ['operator', '/desk'],
])('the day of a %s begins at %s', (role, home) => {
  account.value = { roles: [role] } as typeof account.value
  expect(findHome()).toBe(home)
})

test.each([
  ['/decide', true],
  ['/elections/e', false],
  ['/count/v', false],
])('a resident sees %s in the outline of a phone: %s', (address, isOutlined) => {
  account.value = { roles: ['resident'] } as typeof account.value
  navigate(address)
  expect(isInHandset.value).toBe(isOutlined)
})
