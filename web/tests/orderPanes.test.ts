import { expect, onTestFinished, test, vi } from 'vitest'
import { nextTick } from 'vue'
import ApprovalPane from '../src/desk/approvals/ApprovalPane.vue'
import ArchiveButton from '../src/desk/archive/ArchiveButton.vue'
import ArchivePane from '../src/desk/archive/ArchivePane.vue'
import OrderPane from '../src/desk/orders/OrderPane.vue'
import SignTicked from '../src/desk/orders/SignTicked.vue'
import RepeatedPhotos from '../src/steps/RepeatedPhotos.vue'
import { pressKeys, within } from './controls'
import { openAs } from './pages'
import { AT, caseView, openPane, orderView, steps, TODO } from './panes'
import { refusal } from './server'
import { waitFor, waitUntil } from './waiting'

const IN_PROGRESS = caseView({ state: 'in_progress', step: 3 })
const OFFERED = orderView({ state: 'offered', case: IN_PROGRESS, actions: steps('sign', 'return') })

test('S signs for an order, which stays open for E to complete it', async () => {
  const answers = { '/department/orders/o': OFFERED }
  const { page, button, posted, onDone } = openPane('department', OrderPane, answers)
  await button('签收')
  answers['/department/orders/o'] = orderView({ case: IN_PROGRESS, actions: steps('complete') })
  pressKeys('s')
  await button('办结')
  pressKeys('e')
  await waitUntil(() => page.querySelector('.bar-form form'))
  expect(posted()).toEqual([['/department/orders/o/signature', {}]])
  expect(onDone).not.toHaveBeenCalled()
})

test('S signs for the ticked orders, and says which were refused', async () => {
  const onDone = vi.fn()
  const answers = { '/department/orders/b/signature': refusal(409, 'conflict') }
  const { button, posted } = openAs(
    'department',
    SignTicked,
    {
      todos: [{ order_id: 'a' }, { order_id: 'b' }],
      onDone,
    },
    answers,
  )
  await button('签收')
  pressKeys('s')
  await waitFor(() => expect(onDone).toHaveBeenCalledWith(expect.stringContaining('已签收1件 1件没有签收')))
  expect(posted().map(([path]) => path)).toEqual(['/department/orders/a/signature', '/department/orders/b/signature'])
})

const EXTENSION = orderView({
  asked: { kind: 'extension', days: 3, text: '等配件', asked_at: AT },
  actions: steps('grant_extension', 'deny_extension'),
})
const RETURNED = orderView({ state: 'returned', ending: { at: AT, suggested: 'ZJJ' }, actions: steps('redirect') })

test.each([
  ['an extension', EXTENSION, IN_PROGRESS, ['/orders/o/extension/grant', {}]],
  ['an extension whose case cannot be read', EXTENSION, refusal(404, 'not_found'), ['/orders/o/extension/grant', {}]],
  ['a suggested department', RETURNED, IN_PROGRESS, ['/orders/o/redirection', { department: 'ZJJ' }]],
])('Y agrees to %s', async (_, order, view, request) => {
  const { page, posted, onDone } = openPane('dispatcher', ApprovalPane, { '/orders/o': order, '/cases/c': view })
  await waitUntil(() => page.querySelector('.request') && page.querySelector('.action-bar .main'))
  pressKeys('y')
  await waitFor(() => expect(onDone).toHaveBeenCalled())
  expect(posted()).toEqual([request])
})

test('Y does not redirect to a department that has returned the case', async () => {
  const earlier = orderView({
    order_id: 'first',
    department: 'ZJJ',
    state: 'returned',
    ending: { at: AT, text: '是线路的问题' },
  })
  const { page, posted } = openPane('dispatcher', ApprovalPane, {
    '/orders/o': { ...RETURNED, designates: true },
    '/cases/c': IN_PROGRESS,
    '/cases/c/orders': { items: [RETURNED, earlier] },
  })
  await waitFor(() => expect(page.textContent).toMatch(/新单位即为指定主办.*已退回过本案.*是线路的问题/s))
  pressKeys('y')
  pressKeys('r')
  await waitUntil(() => page.querySelector('.bar-form form'))
  expect(posted()).toEqual([])
})

test('N denies an extension with a reason', async () => {
  const { page, button, posted } = openPane('dispatcher', ApprovalPane, {
    '/orders/o': EXTENSION,
    '/cases/c': IN_PROGRESS,
  })
  await button('不同意')
  pressKeys('n')
  await within(page).fill('原因', '配件本市有售，请按原时限办理。')
  await within(page).submit()
  await waitFor(() =>
    expect(posted()).toEqual([['/orders/o/extension/denial', { reason: '配件本市有售，请按原时限办理。' }]]),
  )
})

test.each([
  ['signed', true],
  ['returned', false],
])('a colleague who has a %s order open is named: %s', async (state, isNamed) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const { page, received } = openAs(
    'department',
    OrderPane,
    { todo: { order_id: state } },
    {
      [`/department/orders/${state}`]: orderView({ state, case: IN_PROGRESS }),
      '/cases/c/hold': { held_by: '刘桂兰' },
    },
  )
  await waitUntil(() => page.querySelector('article'))
  await vi.advanceTimersByTimeAsync(1000)
  expect(received.some(({ method }) => method === 'PUT')).toBe(isNamed)
  await waitFor(() => expect(page.textContent.includes('刘桂兰也打开了这一件')).toBe(isNamed))
})

test('nothing is archived unless the question is confirmed', async () => {
  vi.stubGlobal('confirm', () => false)
  const { posted } = openAs('archivist', ArchiveButton, { todos: [TODO] })
  pressKeys('a')
  await new Promise(resolve => setTimeout(resolve))
  expect(posted()).toEqual([])
})

test('a case that is refused for archiving stays open with the reason', async () => {
  vi.stubGlobal('confirm', () => true)
  const { page, button, onDone } = openPane('archivist', ArchivePane, {
    '/cases/c': caseView({ state: 'closed', actions: steps('archive') }),
    '/cases/bulk': { items: [{ case_id: 'c', problem: { title: '已重新办理' } }] },
  })
  await button('归档')
  pressKeys('a')
  await waitFor(() => expect(page.textContent).toContain('1件没有归档：已重新办理'))
  expect(onDone).not.toHaveBeenCalled()
})

test('more ticked cases than one request takes are all archived', async () => {
  vi.stubGlobal('confirm', () => true)
  const { posted, onDone } = openPane('archivist', ArchiveButton, {}, { todos: Array(101).fill(TODO) })
  pressKeys('a')
  await waitFor(() => expect(onDone).toHaveBeenCalledWith('已归档101件'))
  expect(posted().map(([, body]) => (body as { items: unknown[] }).items.length)).toEqual([100, 1])
})

const APPLICATION = caseView({ state: 'in_progress', step: 3, restriction: { procedure: 'application' } })
const TO_DECIDE = { case_id: 'c', procedure: 'application', proceeding: {}, actions: steps('conclude') }

test.each([
  ['has loaded', TO_DECIDE, '作出审批决定'],
  ['cannot be loaded', refusal(503, 'unavailable'), '重试'],
])('an application is not completed without a decision when its proceeding %s', async (_, proceeding, label) => {
  const { page, button, findButton } = openPane('department', OrderPane, {
    '/department/orders/o': orderView({ case: APPLICATION, actions: steps('complete') }),
    '/cases/c/proceeding': proceeding,
  })
  await waitUntil(() => page.querySelector('.action-bar'))
  expect(findButton('办结')).toBeUndefined()
  await button(label)
  pressKeys('e')
  await nextTick()
  expect([findButton('办结'), page.querySelector('.bar-form')]).toEqual([undefined, null])
})

test('an enquiry is completed as a repair is', async () => {
  const enquiry = { ...APPLICATION, traits: { procedure: 'application', flags: ['enquiry'] } }
  const { button } = openPane('department', OrderPane, {
    '/department/orders/o': orderView({ case: enquiry, actions: steps('complete') }),
    '/cases/c/proceeding': TO_DECIDE,
  })
  expect((await button('办结')).classList).toContain('main')
})

test('an order of an earlier round leads to the rework', async () => {
  const orders = { items: [orderView({ order_id: 'second', cycle: 2 })] }
  const old = orderView({ state: 'completed', case: IN_PROGRESS })
  const { page } = openPane('department', OrderPane, { '/department/orders/o': old, '/cases/c/orders': orders })
  await waitFor(() => expect(page.querySelector('a[href="/orders/second"]')?.textContent).toContain('第2轮的工单'))
})

test('a crew is warned of the photo that it handed in before the rework', async () => {
  const EMPTY_SHA256 = 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855'
  const shots = [1, 0].map(size => ({ key: String(size), type: 'image/jpeg', bytes: new ArrayBuffer(size) }))
  const earlier = { items: [{ stage: 'result', cycle: 1, original_sha256: EMPTY_SHA256 }] }
  const props = { shots, orderId: 'o', cycle: 2, onDone: undefined }
  const { page } = openAs('department', RepeatedPhotos, props, { '/department/orders/o/evidence': earlier })
  await waitFor(() => expect(page.textContent).toMatch(/^第2张照片在第1轮已经交过/))
})
