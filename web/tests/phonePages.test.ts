import { expect, test } from 'vitest'
import order from '../../tests/support/answers/dispatch.order_view.json'
import sample from '../../tests/support/answers/intake.case_view.json'
import offices from '../../tests/support/answers/registry.offices.json'
import { navigate, path } from '../src/router/router'
import Sheet from '../src/ui/Sheet.vue'
import { field, fill, find, neverAnswered, openApp, press, says, textsOf } from './app'
import { mount } from './pages'
import { offline, refusal, type Answers } from './server'
import { waitFor, waitUntil } from './waiting'

const CASE = `/cases/${sample.case_id}`
const VIEW = { ...sample, closure: null, score: null, step: 4 }
const RESULT = { position: 2, step: 'work_order.completed', at: VIEW.updated_at, cycle: 1, role: 'department' }
const RESIDENT = { account_id: 'resident', display_name: '李明', roles: ['resident'], community: 'c' }

const herCase = (step: string, state: string, fields: object = {}): Answers => ({
  [CASE]: { ...VIEW, state, actions: [{ step, needs: [] }], ...fields },
  [`${CASE}/timeline`]: { entries: [{ ...RESULT, state: 'answered', detail: {} }] },
})

test('an objection takes only taps', async () => {
  const app = await openApp(CASE, 'resident', herCase('add_text', 'answered', { danger: true }))
  await find('a', '119')
  for (const button of ['修错了或没修好', '修错地方了', '请再来看看', '告诉区指导中心']) await press(button)
  expect(await app.sent('/additions')).toMatchObject({ text: expect.stringContaining('修错地方了。请再来看看。') })
})

test('a confidential objection is not promised to the grid worker', async () => {
  await openApp(CASE, 'resident', herCase('add_text', 'answered', { confidential: true }))
  await press('修错了或没修好')
  await find('button', '告诉区指导中心')
  expect((await find('.object')).textContent).not.toContain('网格员')
})

test('a bad rating takes only taps', async () => {
  const app = await openApp(CASE, 'resident', herCase('record_satisfied', 'checked'))
  await press('没有解决', 'label')
  for (const button of ['还没修好', '发送']) await press(button)
  expect(JSON.stringify(await app.sent('/visits/dissatisfied'))).toContain('还没修好')
})

test('an objection that was never sent is offered at the rating', async () => {
  const answers = herCase('add_text', 'answered')
  const app = await openApp(CASE, 'resident', answers)
  await press('修错了或没修好')
  await fill('哪里没修好', '5单元还黑着')
  Object.assign(answers, herCase('record_satisfied', 'checked'))
  app.reopen()
  for (const button of ['5单元还黑着', '发送']) await press(button)
  expect(JSON.stringify(await app.sent('/visits/dissatisfied'))).toContain('5单元还黑着')
})

test('a danger in added words is confirmed, with the emergency numbers', async () => {
  const added = { position: 3, step: 'add_text', at: new Date().toISOString(), role: 'reporter' }
  const entries = [{ ...added, detail: { text: '有煤气味', danger_id: 'new' } }]
  await openApp(CASE, 'resident', { ...herCase('add_text', 'answered'), [`${CASE}/timeline`]: { entries } })
  await find('a[href="/cases/new"]', '已按险情上报')
  await find('a', '119')
})

test('one tap says that a danger is at home', async () => {
  const app = await openApp(CASE, 'resident', {
    ...herCase('add_text', 'classified', { step: 2, danger: true, address: '' }),
    '/me/home': { items: ['3号楼', '3号楼1单元101'].map(name => ({ code: name, name_zh: name })) },
    [`${CASE}/additions`]: offline,
  })
  await press('就在我家')
  expect(JSON.stringify(await app.sent('/additions'))).toContain('具体位置：3号楼1单元101')
  await says('位置还没有送达：3号楼1单元101')
})

test('the warning of an earlier danger is not taken for the latest report', async () => {
  const items = [VIEW, { ...VIEW, case_id: 'gas', state: 'in_progress', step: 3, danger: true }]
  await openApp('/records', 'resident', { '/cases': { items } })
  await find('.emergency', '此前上报的险情')
})

test('a tap that undoes the automatic secrecy is pointed out', async () => {
  await openApp('/report', 'resident')
  await fill('#text', '隔壁有违建')
  await says('这条上报会为您保密')
  await press('', '[role=switch]')
  await says('现在没有保密')
  expect(document.body.textContent).not.toContain('这条上报会为您保密')
})

test('the home is filled in unless another building is named, it must stay unknown or it is cleared', async () => {
  const building = { code: 'b5', tier: 'building', parent: 'g1', name_zh: '5号楼' }
  await openApp('/report', 'resident', {
    '/me': { account: { ...RESIDENT, account_id: 'at home' } },
    '/me/home': { items: [building, { code: 'h101', tier: 'household', name_zh: '5号楼1单元101' }] },
    '/reference/places': { items: [building] },
  })
  const showsFlat = (isShown: boolean) => waitFor(() => expect(textsOf('#place-row')[0]!.includes('101')).toBe(isShown))
  for (const text of ['我家漏水', '我家对面六栋漏水', '我家五栋漏水']) {
    await fill('#text', text)
    await showsFlat(!text.includes('六栋'))
  }
  await press('', '#more-row')
  for (const choice of [await find('[role=switch]'), await field('替')]) {
    await showsFlat(true)
    choice.click()
    await showsFlat(false)
    choice.click()
  }
  await showsFlat(true)
  await press('', '#place-row')
  await press('清除')
  await fill('#text', '我家门口积水很深')
  await showsFlat(false)
})

test('a danger at somebody else’s is sent without a place, and says so', async () => {
  const app = await openApp('/report', 'resident', { '/me': { account: RESIDENT }, '/cases': { case_id: 'c' } })
  await press('', '#more-row')
  for (const label of ['替', '生命危险']) (await field(label)).click()
  await press('', 'form button.main')
  expect(await app.sent('/cases')).toMatchObject({ elsewhere: true })
})

test('a sheet that is asked for before its code has arrived opens', () => {
  const page = document.createElement('div')
  mount(page, Sheet, { title: '选择', modelValue: true })
  expect(page.querySelector('dialog')!.open).toBe(true)
})

test.each([
  ['inspector', '/cockpit'],
  ['committee', '/desk/decisions'],
])('the first page of a phone leads the %s to %s', async (role, desk) => {
  await openApp('/', role)
  await find(`main a[href="${desk}"]`)
})

test('a crew without the reporter’s number gets those of the grid and the service centre', async () => {
  const address = `/orders/${order.order_id}`
  const parts = [{ ...order.parts[0], department: 'CGJ', state: 'open' }]
  await openApp(address, 'department', {
    '/me': { account: { account_id: 'crew', roles: ['department'], department: 'CGJ' } },
    [`/department${address}`]: { ...order, state: 'signed', case: { ...sample, state: 'in_progress' }, parts },
    [`/department${address}/contact`]: () => refusal(409, 'no_phone'),
    [`/offices/${sample.grid}`]: offices,
  })
  await press('查看上报人电话')
  await waitFor(() => expect(textsOf('.call a[href^="tel:"]')).toHaveLength(2))
})

test('a household shows its own unsent visit, so that it is not recorded twice', async () => {
  await openApp(
    '/',
    'grid_worker',
    new Proxy({}, { get: (_, route) => (String(route).endsWith('/me') ? undefined : offline) }),
  )
  for (const household of ['h101', 'h102']) {
    navigate(`/diary/${household}`)
    await fill('#heard', '家里都好')
    await press('', '.last .main')
    await waitUntil(() => path.value === '/')
  }
  navigate('/diary/h101')
  await find('a[href="/diary"]', '这户已有1条日志')
})

test('each page of a doorway leads a visitor back to it, not to the sign-in', async () => {
  const app = await openApp('/card/abc', null)
  await find('.frame')
  for (const address of ['/report', '/nearby', '/near', '/follow']) {
    navigate(address)
    app.reopen()
    await find('a[aria-label=返回][href="/card/abc"]')
  }
})

// Last, since its request never ends.
test('the advice about gas stays while the report is on its way', async () => {
  const app = await openApp('/report', 'resident', { '/me': { account: RESIDENT }, '/cases': neverAnswered })
  await fill('#text', '天然气跑气了')
  await press('', 'form button.main')
  await app.sent('/cases')
  await find('h1, h2', '正在发送')
  await find('.emergency .advice')
})
