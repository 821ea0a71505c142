import { expect, test, vi } from 'vitest'
import type { StaffAccount } from '../src/api/types'
import AccountEmail from '../src/desk/accounts/AccountEmail.vue'
import CloseAccount from '../src/desk/accounts/CloseAccount.vue'
import { staff } from '../src/desk/accounts/staff'
import Grids from '../src/desk/grids/Grids.vue'
import ActiveAlerts from '../src/desk/operations/ActiveAlerts.vue'
import CaseMessages from '../src/desk/operations/CaseMessages.vue'
import Graphs from '../src/desk/operations/graphs/Graphs.vue'
import { createPlot } from '../src/desk/operations/graphs/plot'
import HealthTables from '../src/desk/operations/HealthTables.vue'
import ParkedMessages from '../src/desk/operations/ParkedMessages.vue'
import SignIns from '../src/desk/signIns/SignIns.vue'
import { openAs } from './pages'
import { AT } from './panes'
import { waitFor } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: unknown, { slots }: { slots: { default(): unknown } }) => slots.default(),
}))
vi.mock('../src/desk/operations/graphs/plot', () => ({ createPlot: vi.fn(), sizeOf: vi.fn() }))

const name = (zh: string) => ({ zh, en: zh })
const STATE = {
  at: AT,
  names: { ZRZ: name('自然资源局'), dispatch: name('工单') },
  departments: [],
  processes: [],
  services: [],
  disks: [],
}

test('an alert names what is affected, since when, and what to do', () => {
  const affected = [{ code: 'ZRZ', since: '2026-03-02T00:30:00Z' }]
  const problems = [
    { alert: 'a', urgency: 'open', title: name('无人接收'), advice: name('请打电话'), page: 'away', affected },
  ]
  const onOpen = vi.fn()
  const { page } = openAs('operator', ActiveAlerts, { state: { ...STATE, problems }, onOpen })
  expect(page.textContent).toMatch(/无人接收.*自然资源局.*08:30.*起.*请打电话/s)
  page.querySelector('button')!.click()
  expect(onOpen).toHaveBeenCalledWith('away')
})

test.each([
  [false, '证书有效期没有告警'],
  [true, '证书快到期了'],
])('a check claims a fault only while its alert fires (%s)', (fires, text) => {
  const alerts = [{ alert: 'a', fires, subject: name('证书有效期'), title: name('证书快到期了') }]
  expect(openAs('operator', HealthTables, { state: { ...STATE, alerts } }).page.textContent).toContain(text)
})

test('the way of a case says which service handled a message, and how soon', async () => {
  const received = [{ service: 'dispatch', state: 'applied', at: '2026-03-02T01:00:02Z', tries: 1 }]
  const items = [{ id: 'm', service: 'intake', type: 'reported', created_at: AT, sent_at: AT, received }]
  const { fill, press, says } = openAs(
    'operator',
    CaseMessages,
    { state: STATE },
    { '/operations/cases/Q-7/messages': { items } },
  )
  await fill('案件编号', 'Q-7')
  await press('查看')
  await says('工单 2.0秒后已处理')
})

test('a parked message is handled again with a note of what was repaired', async () => {
  const items = [{ service: 'intake', key: '7', title: name('程序读不懂它'), parked_at: AT, waiting: 0 }]
  const { fill, press, says, sends } = openAs(
    'operator',
    ParkedMessages,
    { state: STATE },
    { '/operations/parked': { items } },
  )
  await press('重新处理')
  await fill('修复了什么', '已升级程序')
  await press('重新处理')
  await says('已交给程序重新处理')
  await sends('/operations/parked/intake/7/replay', { because: '已升级程序' })
})

test('without Prometheus the graphs say how to start it', async () => {
  await openAs('operator', Graphs, {}, { '/operations/graphs': { state: 'not_running', times: [] } }).says(
    './qiaotou up --prometheus',
  )
})

test('a line is drawn alone when chosen, all graphs follow the cursor, and Enter zooms in', async () => {
  const line = (code: string) => ({ code, name: name(code), values: [null, 7] })
  const graphs = ['a', 'b'].map(code => ({
    code,
    title: name(code),
    unit: 'count',
    lines: [line('上报'), line('结案')],
  }))
  const answers = { '/operations/graphs': { state: 'ok', times: [1_700_000_000, 1_700_604_800], graphs } }
  const { page, press, received } = openAs('operator', Graphs, {}, answers)
  await press('结案')
  expect(vi.mocked(createPlot).mock.lastCall![1].lines.map(({ code }) => code)).toEqual(['结案'])
  const values = () => [...page.querySelectorAll('td.value')].map(each => each.textContent).join('')
  const hit = (key: string) => page.querySelector('[role=slider]')!.dispatchEvent(new KeyboardEvent('keydown', { key }))
  expect(values()).toBe('7777')
  hit('Home')
  await waitFor(() => expect(values()).toBe('————'))
  hit('Enter')
  await waitFor(() =>
    expect(decodeURIComponent(received[received.length - 1]!.path)).toContain('until=2023-11-14T22:43:20'),
  )
})

test('failed sign-ins are listed with their cause and address', async () => {
  const items = [{ at: AT, login: 'archivist', outcome: 'wrong_credentials', address: '192.0.2.7', method: 'password' }]
  const { tick, says, sends } = openAs('operator', SignIns, {}, { '/sign-ins/search': { items } })
  for (const text of ['archivist', '账号或密码错误', '192.0.2.7']) await says(text)
  await tick('只看失败的')
  await sends('/sign-ins/search', { failed: false }, { failed: true })
})

test.each([
  ['', 'ouyang@district.example', 'PUT'],
  ['ouyang@district.example', '', 'DELETE'],
])('the address for alerts goes from "%s" to "%s"', async (email, typed, method) => {
  const answers = { '/accounts/a/email': { email } }
  const { field, fill, press, received } = openAs('operator', AccountEmail, { account: { account_id: 'a' } }, answers)
  expect((await field('电子邮箱')).value).toBe(email)
  await fill('电子邮箱', typed)
  await press('保存')
  await waitFor(() => expect(received[1]).toMatchObject({ method, body: typed ? { email: typed } : undefined }))
})

test('a successor who lacks the post is appointed only by a tick that names it', async () => {
  const member = (account_id: string, display_name: string, role: string) =>
    ({ account_id, display_name, roles: [role], appointments: [{ roles: [role] }] }) as unknown as StaffAccount
  const account = member('a', '安润莲', 'inspector')
  staff.value = [account, member('b', '白守义', 'hotline'), member('c', '陈立', 'inspector')]
  const { page, fill, press, tick, sends } = openAs('operator', CloseAccount, { account })
  await fill('接手人', 'c')
  expect(page.textContent).not.toContain('同时任命')
  await fill('接手人', 'b')
  await press('停用账号')
  await tick('同时任命白守义为：督查员 · 全区')
  await press('停用账号')
  await sends('/accounts/a/close', { successor: 'b', appoint: true })
})

const ZHAO = { account_id: 'z', name: '赵秀英', first_day: '2026-01-01' }
const COVER = { first_day: '2040-07-10', last_day: '2040-07-20' }
const gridsWith = (...standIns: object[]) => ({
  items: [
    { code: 'g8', name_zh: '第八网格', community: 'c02', in_charge: [ZHAO] },
    { code: 'g9', name_zh: '第九网格', community: 'c02', in_charge: standIns },
  ],
})

test('a clerk arranges who looks after a grid in an absence, and ends it', async () => {
  vi.stubGlobal('confirm', () => true)
  const answers = { '/grids': gridsWith() }
  const { page, fill, press, says, sends } = openAs('clerk', Grids, {}, answers)
  await says('2026年1月1日起')
  page.querySelector<HTMLElement>('button[aria-label*=第九网格]')!.click()
  await fill('由谁代管', 'z')
  await fill('第一天', COVER.first_day)
  await fill('最后一天', COVER.last_day)
  answers['/grids'] = gridsWith({ ...ZHAO, ...COVER, stands_in: true })
  await press('保存')
  await sends('/grids/cover', { grid: 'g9', account_id: 'z', ...COVER })
  await says('2040年7月10日至2040年7月20日')
  await press('结束代管')
  await sends('/grids/cover/end', { grid: 'g9', account_id: 'z', last_day: COVER.last_day })
})

test.each(['inspector', 'dispatcher'])('the %s finds who is in charge of a grid, and changes nothing', async role => {
  const { page, fill, says } = openAs(role, Grids, {}, { '/grids': gridsWith({ ...ZHAO, ...COVER, stands_in: true }) })
  await says('第八网格')
  expect(page.querySelector('table button')).toBeNull()
  await fill('网格、社区或人名', '第九')
  await waitFor(() => expect(page.querySelector('table')!.textContent).toMatch(/^(?!.*第八网格).*第九网格/s))
})
