import { afterEach, expect, test, vi } from 'vitest'
import { clearCaller } from '../src/desk/calls/caller'
import CaseTable from '../src/desk/cases/CaseTable.vue'
import Find from '../src/desk/search/FindCalls.vue'
import Receipt from '../src/desk/window/Receipt.vue'
import Window from '../src/desk/window/Window.vue'
import { account } from '../src/session/session'
import { show } from './committeeDesk'
import { mount } from './pages'
import { fakeServer, json, refusal } from './server'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: object, { slots }: { slots: { default: () => unknown } }) => slots.default(),
}))
vi.mock('../src/print/PrintOut.vue', () => import('../src/desk/Frame.vue'))
const OFFICES = { centre: { name: { zh: '段南沟' }, number: '0000-0000102' }, grids: [] }

afterEach(clearCaller)

function enter(field: HTMLInputElement | HTMLSelectElement, value: string, event = 'input') {
  field.value = value
  field.dispatchEvent(new Event(event))
}

test('the case of an earlier caller is not shown while a search is under way', async () => {
  const earlier = { case_id: 'c', excerpt: '路灯不亮', state: 'reported', reported_at: '2026-03-02T01:00:00Z' }
  const server = fakeServer(({ path }) =>
    path.startsWith('/cases') ? json({ items: [earlier] }) : new Promise(() => undefined),
  )
  const page = document.createElement('div')
  mount(page, Find)
  await waitUntil(() => page.querySelector('a[href="/cases/c"]'))
  page.querySelector('input')!.value = '井盖'
  page.querySelector('input')!.dispatchEvent(new Event('input'))
  await waitUntil(() => server.received.some(({ path }) => path === '/calls/search'))
  expect(page.querySelector('a[href="/cases/c"]')).toBeNull()
})

test('Back returns to the words that were searched for, and a new visit does not', async () => {
  const server = fakeServer(() => json({ items: [] }))
  function open() {
    const page = document.createElement('div')
    mount(page, Find)
    return page.querySelector('input')!
  }
  const field = open()
  field.value = '下水道'
  field.dispatchEvent(new Event('input'))
  await waitUntil(() => JSON.stringify(server.received).includes('下水道'))
  expect(open().value).toBe('下水道')
  expect(JSON.stringify(history.state)).not.toContain('下水道')
  history.pushState(null, '')
  expect(open().value).toBe('')
})

test('the hotline gets a service centre’s phone for a caller without a number', async () => {
  const { page, says } = show(
    Find,
    {},
    {
      '/reference/places?tier=community&ended=true': { items: [{ code: 'c02', name_zh: '段南沟' }] },
      '/reference/departments': { items: [] },
      '/offices/c02': OFFICES,
    },
  )
  account.value = { roles: ['hotline'] } as typeof account.value
  enter(page.querySelector('input')!, '井盖')
  await says('段南沟')
  enter(page.querySelector('select')!, 'c02', 'change')
  await says(OFFICES.centre.number)
})

test('a receipt says which window to ask', async () => {
  const receipt = { at: '2026-03-02T01:00:00Z', kind: 'report' }
  await show(Receipt, { receipt }, { '/offices/c02': OFFICES }).says('段南沟 0000-0000102')
})

test('the window looks a mobile number up at its last digit', async () => {
  const { page, sent } = show(Window, {}, {})
  for (const phone of ['1390000000', '13900000001']) enter(page.querySelector<HTMLInputElement>('#phone')!, phone)
  await waitFor(() => expect(sent()).toEqual([{ phone: '13900000001' }]))
})

test('the window forgets a caller whose number is deleted before its field is left', async () => {
  const { page, says } = show(Window, {}, {})
  fakeServer(() => json({ items: [] }))
  const field = page.querySelector<HTMLInputElement>('#phone')!
  enter(field, '13900000002')
  await says('查找来电')
  enter(field, '')
  await waitFor(() => expect(page.textContent).not.toContain('查找来电'))
})

test('the late refusal of a number is not shown for the corrected one', async () => {
  const { page, says } = show(Window, {}, {})
  let refuse: (response: Response) => void
  const late = new Promise<Response>(resolve => (refuse = resolve))
  const server = fakeServer(({ body }) => (JSON.stringify(body) === '{"phone":"139"}' ? late : json({ items: [] })))
  const field = page.querySelector<HTMLInputElement>('#phone')!
  enter(field, '139')
  enter(field, '139', 'change')
  await waitUntil(() => JSON.stringify(server.received).includes('"139"'))
  enter(field, '13900000003')
  refuse!(refusal(422, 'invalid'))
  await says('查找来电')
  expect(page.querySelector('form > .fault')).toBeNull()
})

test('a clerk whose search finds nothing gets the number to ring about other communities', async () => {
  const { page, says } = show(
    CaseTable,
    {},
    {
      '/cases/table': { items: [], total: 0, open: 0, late: 0, related: 0 },
      '/district': { phones: [{ label: '区指导中心', number: '0000-0000100' }] },
    },
  )
  account.value = { community: 'c02', roles: ['clerk'] } as typeof account.value
  enter(page.querySelector<HTMLInputElement>('input[type=search]')!, '140303-20261231-000011')
  await says('这里只有本社区的案件')
  await says('区指导中心 0000-0000100')
})

test.each(['139 0000 0004', '139-0000-0004'])(
  'the window looks up a mobile number that is typed as %s',
  async phone => {
    const { page, sent } = show(Window, {}, {})
    enter(page.querySelector<HTMLInputElement>('#phone')!, phone)
    await waitFor(() => expect(sent()).toEqual([{ phone }]))
  },
)
