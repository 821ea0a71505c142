import { expect, onTestFinished, test, vi } from 'vitest'
import { h } from 'vue'
import watches from '../../tests/support/answers/registry.watches.json'
import type { Role } from '../src/api/types'
import { formatTimeLeft } from '../src/case/queue/due'
import CasePane from '../src/desk/queue/CasePane.vue'
import { buildingLink } from '../src/district/links'
import { account } from '../src/session/session'
import { HOUR_MS, MINUTE_MS } from '../src/time/clock'
import { within } from './controls'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/map/placeMap', () => ({ PlaceMap: () => null }))

const steps = (...names: string[]) => names.map(step => ({ step, needs: [] }))
const AT = '2020-01-02T02:00:00Z'
const CASE = {
  case_id: 'c1',
  text: '路灯坏了',
  state: 'in_progress',
  step: 3,
  community: 'c02',
  reported_at: AT,
  evidence: [],
}
const ORDER = { order_id: 'o1', case_id: 'c1', department: 'COM', cycle: 1, co_handlers: [], offered_at: AT }

interface Setting {
  view?: object
  /** The case's order, which a department opens as its own. */
  order?: object
  proceeding?: object
  /** The neighbour watches that the case came from. */
  watched?: object
  props?: object
  slots?: Record<string, () => unknown>
}

async function show(role: Role, { view, order, proceeding, watched, props, slots }: Setting) {
  const answers: Record<string, object> = {
    '/cases/c1': { ...CASE, ...view },
    '/cases/c1/danger/contact': { name: '王女士', phone: '12000000000' },
    '/cases/c1/earlier': { place: [{ ...CASE, case_id: 'before', excerpt: '路灯闪烁' }] },
    '/watches?case_id=c1': watched ?? { items: [] },
    '/cases/c1/timeline': { entries: [] },
    '/cases/c1/orders': { items: order ? [{ ...ORDER, ...order }] : [] },
    '/cases/c1/proceeding': { case_id: 'c1', ...proceeding },
    '/department/orders/o1': { ...ORDER, ...order, case: { ...CASE, ...view } },
  }
  const server = fakeServer(({ path }) => json(answers[path] ?? { items: [], phones: {}, names: {} }))
  account.value = {
    account_id: 'a1',
    roles: [role],
    ...(role === 'clerk' && { community: 'c02' }),
  } as typeof account.value
  const page = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => {
    account.value = null
    page.remove()
  })
  const target = role === 'department' ? { orderId: 'o1' } : { id: 'c1' }
  const unmount = mount(page, () => h(CasePane, { ...target, ...props }, slots))
  await waitFor(() => expect(page.querySelector('.action-bar')).not.toBeNull())
  const labels = (selector: string) =>
    [...page.querySelectorAll(selector)].map(each => each.textContent.replace(/\s/g, ''))
  return {
    page,
    server,
    unmount,
    bar: () => ({
      main: labels('.action-bar .main'),
      others: labels('.action-bar > .button:not(.main), .button-area > .button:not(.main)'),
      menu: labels('.bar-menu .button'),
    }),
  }
}

const CHECKED = { state: 'checked', step: 4, actions: steps('record_attempt', 'record_satisfied', 'correct_place') }
const OFFERED = { state: 'offered', actions: steps('return', 'sign') }

test.each<[string, Role, Setting, object]>([
  [
    'a department signs its order',
    'department',
    { order: OFFERED },
    { main: ['签收S'], others: ['退回工单'], menu: [] },
  ],
  [
    "the service centre signs its order on the case's page too",
    'clerk',
    { order: OFFERED, view: { actions: steps('add_text') } },
    { main: ['签收S'], others: ['退回工单'], menu: ['补充说明'] },
  ],
  ['a clerk records the return visit', 'clerk', { view: CHECKED }, { others: ['没有接通'], menu: ['更正地点'] }],
  [
    'a dispatcher urges work in progress',
    'dispatcher',
    { view: { actions: steps('urge', 'merge') } },
    { main: ['催办U'], others: ['督办'], menu: ['并案'] },
  ],
  [
    'a dispatcher classifies before urging',
    'dispatcher',
    { view: { state: 'reported', step: 1, actions: steps('urge', 'classify') } },
    { main: ['分类派遣'], others: ['催办U', '督办'] },
  ],
  ['an archivist archives', 'archivist', { view: { state: 'closed', actions: steps('archive') } }, { main: ['归档A'] }],
  [
    'a petition is accepted before it is answered',
    'department',
    {
      view: { restriction: { procedure: 'petition' }, urgency: 'P' },
      order: { state: 'signed', actions: steps('complete') },
      proceeding: {
        procedure: 'petition',
        findings: ['supported'],
        proceeding: {},
        actions: steps('accept_petition', 'conclude'),
      },
    },
    { main: [expect.stringContaining('受理')], menu: [] },
  ],
  [
    'an order is signed before its procedure goes on',
    'department',
    {
      view: { restriction: { procedure: 'dispute' } },
      order: OFFERED,
      proceeding: { procedure: 'dispute', findings: ['failed'], proceeding: {}, actions: steps('conclude') },
    },
    { main: ['签收S'], others: ['退回工单', '登记调解结果'] },
  ],
  [
    "a community's mediation begins with its parties",
    'clerk',
    {
      view: { restriction: { procedure: 'dispute' }, lead: 'COM' },
      order: { state: 'signed', actions: steps('complete') },
      proceeding: { procedure: 'dispute', findings: [], proceeding: {}, actions: steps('open_mediation', 'conclude') },
    },
    { main: ['登记当事人和调解员'], others: ['登记未达成协议'] },
  ],
  ['nothing is filled for an onlooker', 'committee', {}, { main: [], others: [], menu: [] }],
])('%s', async (_, role, setting, expected) => {
  const { bar } = await show(role, setting)
  await waitFor(() => expect(bar()).toMatchObject(expected))
})

test("a pane's buttons leave the case's other steps in the menu", async () => {
  const actions = () => h('button', { class: 'button main' }, '查看电话')
  const { bar } = await show('clerk', { view: CHECKED, props: { without: ['record_satisfied'] }, slots: { actions } })
  await waitFor(() => expect(bar()).toEqual({ main: ['查看电话'], others: [], menu: ['没有接通', '更正地点'] }))
})

test("a step's key opens its form in place of the buttons", async () => {
  const { page, bar } = await show('department', { order: { state: 'signed', actions: steps('complete') } })
  await waitFor(() => expect(bar().main).toEqual(['办结E']))
  page.dispatchEvent(new KeyboardEvent('keydown', { key: 'e', bubbles: true }))
  await waitFor(() => expect(page.querySelector('.page-bar form .main')?.textContent).toContain('办结'))
  expect(page.querySelector<HTMLElement>('.action-bar')!.style.display).toBe('none')
})

test.each([
  [1, true],
  [2, false],
])('click number %i of a series sends a form: %s', async (detail, sends) => {
  const { page } = await show('department', { order: OFFERED, props: { step: 'sign' } })
  await waitFor(() => expect(page.querySelector('.page-bar form .main')).not.toBeNull())
  const click = new MouseEvent('click', { detail, bubbles: true, cancelable: true })
  page.querySelector('.page-bar form .main')!.dispatchEvent(click)
  expect(!click.defaultPrevented).toBe(sends)
})

test("a procedure's form opens in the bar", async () => {
  const view = { restriction: { procedure: 'dispute' } }
  const proceeding = { procedure: 'dispute', proceeding: {}, findings: ['failed'], actions: steps('conclude') }
  const { page, bar } = await show('clerk', { view, proceeding })
  await waitFor(() => expect(bar().main).toHaveLength(1))
  page.querySelector<HTMLElement>('.action-bar .main')!.click()
  await waitFor(() => expect(page.querySelector('.page-bar form')).not.toBeNull())
})

test.each([
  [{ confidential: true }, true],
  [{ confidential: true, redaction: { text: '楼顶有违建' } }, false],
  [{ confidential: false }, false],
])('classifying %j asks for the version that the department reads: %s', async (fields, asks) => {
  const view = { ...fields, state: 'reported', actions: steps('classify', 'redact') }
  const { page } = await show('dispatcher', { view, props: { step: 'classify' } })
  await waitFor(() => expect(page.querySelector('.bar-form')).not.toBeNull())
  expect(page.querySelector('.bar-form')!.textContent.includes('写转办稿')).toBe(asks)
})

test.each<[Role, string, boolean]>([
  ['clerk', 'c02', true],
  ['clerk', 'c03', false],
  ['archivist', 'c02', false],
])('the place links to its household for a %s and a case in %s: %s', async (role, community, isLinked) => {
  const { page } = await show(role, { view: { community, address: '11号楼401', household: 'h1' } })
  expect(page.querySelector('.page-rail dd')!.textContent).toContain('11号楼401')
  expect(!!page.querySelector('.page-rail dd a')).toBe(isLinked)
})

test('a place without a household links to its building', async () => {
  const building = { code: 'b11', name: { zh: '11号楼', en: 'Building 11' } }
  const { page } = await show('dispatcher', { view: { address: '11号楼', building } })
  expect(page.querySelector('.page-rail dd a')!.getAttribute('href')).toBe(buildingLink('b11'))
})

test('the reporter of a danger can be rung', async () => {
  const { page } = await show('dispatcher', { view: { danger: true } })
  await within(page).press('查看上报人电话')
  await waitFor(() => expect(page.querySelector('.call a')?.getAttribute('href')).toBe('tel:12000000000'))
  expect(page.textContent).toContain('称呼：王女士')
})

test('a call without a number is not called anonymous, and offers no number', async () => {
  const { page } = await show('dispatcher', { view: { danger: true, anonymous: true, channel: 'hotline' } })
  await waitFor(() => expect(page.textContent).toContain('没有上报人的电话'))
  expect(page.textContent).toContain('未留联系方式')
  expect(page.textContent).not.toMatch(/匿名|查看上报人电话/)
})

test.each([
  [{ state: 'returned', ending: { at: AT }, actions: steps('redirect') }, 'dispatcher', /等待区指导中心改派/],
  [{ state: 'offered', designated: true }, null, /指定主办，不能退回/],
])('a case says where its order %j stands', async (order, waits_for, words) => {
  const { page } = await show('dispatcher', { view: { state: 'classified', step: 2, waits_for }, order })
  await waitFor(() => expect(page.textContent).toMatch(words))
})

test('a map that was opened is open for the next case too', async () => {
  onTestFinished(() => localStorage.clear())
  const openCase = async () => {
    const { page, unmount } = await show('dispatcher', { view: { grid: 'c02-g01' } })
    return { map: await within(page).find<HTMLDetailsElement>('details', '在地图上看'), unmount }
  }
  const first = await openCase()
  expect(first.map.open).toBe(false)
  Object.assign(first.map, { open: true }).dispatchEvent(new Event('toggle'))
  first.unmount()
  expect((await openCase()).map.open).toBe(true)
})

test('earlier cases and notes are asked for after the timeline, the orders and the pictures', async () => {
  const { page, server } = await show('clerk', {})
  const asked = () => server.received.map(({ path }) => path.split('/').pop())
  await waitFor(() => expect(asked()).toEqual(expect.arrayContaining(['earlier', 'notes'])))
  const essentials = ['timeline', 'orders', 'evidence'].map(name => asked().indexOf(name))
  expect(Math.max(...essentials)).toBeLessThan(Math.min(asked().indexOf('earlier'), asked().indexOf('notes')))
  expect(asked()).not.toContain('colleagues')
  await waitUntil(() => page.querySelector('.earlier a[href="/cases/before"]'))
})

test.each([
  [HOUR_MS + 57 * MINUTE_MS, '1小时57分钟'],
  [2 * HOUR_MS, '2小时'],
  [7 * HOUR_MS + 5 * MINUTE_MS, '7小时'],
  [47 * HOUR_MS, '1天23小时'],
  [40 * MINUTE_MS, '40分钟'],
])('%i ms left read %s', (ms, text) => expect(formatTimeLeft(ms)).toBe(text))

test.each(['dispatcher', 'department'] as const)('the %s reads the address of a watch beside its case', async role => {
  const { page } = await show(role, {
    view: { danger: true },
    ...(role === 'department' && { order: { danger: true } }),
    watched: watches,
  })
  await within(page).find('li', watches.items[0]!.address.zh)
})
