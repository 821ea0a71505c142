import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { nextTick } from 'vue'
import CaseTable from '../src/desk/cases/CaseTable.vue'
import { showCasesWith } from '../src/desk/cases/filterState'
import Orders from '../src/desk/orders/Orders.vue'
import { account } from '../src/session/session'
import { enter, pressKeys, within } from './controls'
import { openAs } from './pages'
import { AT, caseView, orderView, steps } from './panes'
import { json } from './server'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: object, { slots }: { slots: { default: () => unknown } }) => slots.default(),
}))

beforeEach(async () => {
  Element.prototype.scrollIntoView = () => {}
  // A change of account forgets search words, so it must come before them.
  account.value = { account_id: 'me' } as typeof account.value
  await nextTick()
})
afterEach(() => history.pushState(null, '', '/'))

const ROW = { case_id: 'c', number: 'N-1', excerpt: '路灯不亮', state: 'reported', step: 1, reported_at: AT }
const TABLE = { '/cases/table': { items: [ROW], total: 1, open: 1, late: 0, related: 0 } }

const request = (method: string, path: string): unknown => expect.objectContaining({ method, path })

function openTable(filters: Parameters<typeof showCasesWith>[0], answers: Record<string, object> = {}) {
  showCasesWith(filters)
  return openAs('dispatcher', CaseTable, {}, { ...TABLE, ...answers })
}

test('a view is saved without its search words', async () => {
  const { page, received, sent } = openTable({ q: '王桂兰', category: '0202' })
  expect(await sent('/cases/table')).toMatchObject({ q: '王桂兰' })
  await within(page).press('保存视图')
  await within(page).fill('名称', 'lamps')
  await within(page.querySelector('dialog[open]')!).submit()
  const saved = await waitUntil(() => received.find(({ method }) => method === 'PUT'))
  expect([saved.path, saved.body]).toEqual(['/me/filters/lamps', { list: 'table', parameters: { category: '0202' } }])
})

test.each([
  ['clerk', true],
  ['dispatcher', false],
] as const)('the list behind a figure tells a %s whether it may be shorter', (role, isTold) => {
  showCasesWith({ figure: 'reported', scope: 'community', group: 'c01' })
  expect(openAs(role, CaseTable, {}, TABLE).page.textContent.includes('可能少于统计数')).toBe(isTold)
})

test('a saved view is applied and deleted', async () => {
  const items = [{ name: 'lamps', list: 'table', parameters: { category: '0202' } }]
  const { page, received } = openTable({}, { '/me/filters': { items } })
  await within(page).press('lamps')
  expect(location.hash).toBe('#category=0202')
  await within(page).press('删除lamps')
  await waitFor(() => expect(received).toContainEqual(request('DELETE', '/me/filters/lamps')))
})

test('the way back to the table restores its search words, and a new visit has none', async () => {
  const first = openTable({ q: '半夜不亮' })
  await waitUntil(() => first.posted().length)
  first.unmount()
  const back = openAs('dispatcher', CaseTable, {}, TABLE)
  expect(back.page.textContent).toContain('含“半夜不亮”')
  back.unmount()
  expect(openTable({}).page.textContent).not.toContain('半夜不亮')
})

test('a case that was handed over is handed on with a note', async () => {
  const colleagues = { '/cases/c/colleagues': { items: [{ account_id: 'li', name: '李督察' }] } }
  const { page, posted } = openTable({ handed_over: true }, colleagues)
  ;(await waitUntil(() => page.querySelector<HTMLElement>('tbody input'))).click()
  expect(posted()[0]).toMatchObject(['/cases/table', { handed_over: true }])
  await waitUntil(() => page.textContent.includes('已选'))
  pressKeys('h')
  await waitUntil(() => page.textContent.includes('李督察'))
  await enter(page.querySelector('dialog[open] select')!, 'li')
  await enter(page.querySelector('dialog[open] textarea')!, '请督办。')
  await within(page.querySelector('dialog[open]')!).submit()
  await waitFor(() => expect(posted()).toContainEqual(['/cases/c/notes', { text: '请督办。', to: 'li' }]))
})

function openOrders(more: Record<string, object> = {}) {
  const orders = ['a', 'b'].map(id =>
    orderView({ order_id: id, excerpt: id, case: caseView({ text: `路灯${id}` }), actions: steps('complete') }),
  )
  const answers = {
    '/department/orders?order=due&limit=20': { items: orders },
    ...Object.fromEntries(orders.map(order => [`/department/orders/${order.order_id}`, order])),
    ...more,
  }
  const pane = openAs('department', Orders, {}, answers)
  const opens = (text: string) =>
    waitFor(() => expect(pane.page.querySelector('article h2')?.textContent).toContain(text))
  return { ...pane, opens }
}

test('keys lead through the orders, and a search leaves no form of one that it has not found', async () => {
  const { page, opens } = openOrders()
  await opens('路灯a')
  pressKeys('ArrowDown')
  await opens('路灯b')
  await within(page).press('办结')
  await waitUntil(() => page.querySelector('article form'))
  await enter(page.querySelector('[type=search]')!, '井盖')
  await waitFor(() => expect(page.textContent).toContain('没有找到'))
  expect(page.querySelector('article')).toBeNull()
})

test('a department applies, saves and deletes a filter', async () => {
  const saved = { list: 'department_orders', parameters: { state: 'signed', order: 'due', category: '0202' } }
  const { page, received } = openOrders({ '/me/filters': { items: [{ name: 'lamps', ...saved }] } })
  await waitUntil(() => page.querySelector('optgroup'))
  await enter(page.querySelector('.filters > select')!, 'saved lamps')
  const filtered = '/department/orders?state=signed&order=due&category=0202&limit=20'
  await waitFor(() => expect(received).toContainEqual(request('GET', filtered)))
  await within(page).press('筛选')
  await within(page).fill('存为常用筛选', 'copy')
  await within(page.querySelector('dialog[open]')!).submit()
  expect((await waitUntil(() => received.find(({ path }) => path === '/me/filters/copy'))).body).toEqual(saved)
  await within(page).press('×')
  await waitFor(() => expect(received).toContainEqual(request('DELETE', '/me/filters/lamps')))
})

test('an order that is chosen while a search is on its way closes if it is not found', async () => {
  let answer: ((response: Response) => void) | undefined
  const search = () => new Promise<Response>(resolve => (answer = resolve))
  const { page, opens, fill, says } = openOrders({ '/department/orders/search': search })
  await opens('路灯a')
  await fill('[type=search]', '井盖')
  const finishSearch = await waitUntil(() => answer)
  await pressKeys('ArrowDown')
  await opens('路灯')
  finishSearch(json({ items: [] }))
  await says('没有找到')
  expect(page.querySelector('article')).toBeNull()
})

test('all orders are ticked at once, and those that wait are signed for', async () => {
  const items = [orderView({ order_id: 'a' }), orderView({ order_id: 'b', state: 'offered' })]
  const { tick, press, posts } = openOrders({ '/department/orders?order=due&limit=20': { items } })
  await tick('全选')
  await press('签收')
  await posts(['/department/orders/b/signature', {}])
})
