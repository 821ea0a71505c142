import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { h, type SetupContext } from 'vue'
import { refreshAll } from '../src/api/query'
import { pendingDecisions, refusals, sendDueDecisions, undo } from '../src/case/centre/triageDecisions'
import NoAlerts from '../src/desk/triage/NoAlerts.vue'
import Triage from '../src/desk/triage/Triage.vue'
import { wideScreen } from '../src/router/router'
import { categories } from '../src/session/session'
import { enter, pressKeys, within } from './controls'
import { openAs } from './pages'
import { caseView, steps } from './panes'
import { inHours, lateTodo, showTodos, todo } from './todos'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: object, { slots }: SetupContext) => h('div', slots.default!()),
}))

beforeEach(() => {
  vi.spyOn(wideScreen, 'matches', 'get').mockReturnValue(true)
  Element.prototype.scrollIntoView = () => {}
})
afterEach(() => {
  while (undo().length);
})

const report = (id: string, dueInHours: number, more: object = {}) => ({
  case_id: id,
  number: id,
  excerpt: id,
  version: 1,
  reported_at: inHours(-1),
  due_at: inHours(dueInHours),
  suggestions: [1, 2].map(rank => ({ category: `${id}${rank}`, share: 0.5 })),
  ...more,
})
const decided = () => [...pendingDecisions.values()].map(({ body }) => (body as { category: string }).category)

test('quick keys classify one report each, past the late orders between them', async () => {
  const todos = [lateTodo('order', 'task', 9), lateTodo('between', 'task', 2), todo('a', 'triage')]
  const list = showTodos(Triage, { todos, reports: [report('a', -3), report('b', 1), report('c', 2)] })
  await list.opens('a')
  expect(list.rows()).toEqual(['order', 'a', 'between', 'b', 'c'])
  await pressKeys('1', '2')
  expect(decided()).toEqual(['a1', 'b2'])
  expect([list.current(), ...list.chips()]).toEqual(['c', '全部3', '分类1', '委托事项2'])
})

test('after the last report no other kind opens, which a surplus key would hit', async () => {
  const list = showTodos(Triage, { todos: [lateTodo('other', 'task')], reports: [report('a', 1)] })
  await list.opens('a')
  await pressKeys('1', '1')
  expect([decided(), list.current()]).toEqual([['a1'], undefined])
  await pressKeys('j')
  expect(list.current()).toBe('other')
})

test('undo brings the report back, opens it and counts it', async () => {
  const list = showTodos(Triage, { todos: [], reports: [report('a', 1), report('b', 2)] })
  await list.opens('a')
  await pressKeys('1', 'z')
  expect([decided(), list.current(), list.chips()[0]]).toEqual([[], 'a', '全部2'])
})

test('a key does not hit the next report when a colleague has taken the open one', async () => {
  const world = { todos: [], reports: [report('a', 1), report('b', 2)] }
  const list = showTodos(Triage, world)
  await list.opens('a')
  world.reports.shift()
  refreshAll()
  await waitFor(() => expect(list.rows()).toEqual(['b']))
  await pressKeys('1')
  expect([decided(), list.current()]).toEqual([[], 'b'])
})

test('one key decides the ticked reports, and no row of another kind', async () => {
  const list = showTodos(Triage, { todos: [lateTodo('other', 'task')], reports: [report('a', 1), report('b', 2)] })
  await list.opens('a')
  await pressKeys('*', '1')
  expect([decided(), list.rows()]).toEqual([['a1', 'a1'], ['other']])
})

test('a report with a recording opens first, is listed once, and says so', async () => {
  const todos = [todo('spoken', 'triage', { also: ['unheard'] })]
  const list = showTodos(Triage, { todos, reports: [report('typed', 1), report('spoken', 2)] })
  await list.opens('spoken')
  expect(list.rows()).toEqual(['typed', 'spoken'])
  expect(list.texts('[data-todo=spoken]')[0]).toContain('语音待听')
})

test('the next report is not a possible danger while a certain one waits above it', async () => {
  const reports = [true, false, false].map((certain, id) => report(`${id}`, id, { danger: true, certain }))
  const list = showTodos(Triage, { todos: [], reports })
  await list.opens('0')
  await pressKeys('j', '1')
  expect(list.current()).toBe('0')
})

test('a danger’s row has the time to confirm it, not the time to classify it', async () => {
  const todos = [todo('gas', 'triage', { danger: true, also: ['danger'], due_at: inHours(-0.05) })]
  const list = showTodos(Triage, { todos, reports: [report('gas', 7, { danger: true })] })
  await waitFor(() => expect(list.texts('[data-todo=gas]')[0]).toContain('确认超期3分钟'))
})

test('the desk opens on a danger that nobody has signed for, not on an ordinary report below it', async () => {
  const todos = [todo('rescue', 'task', { danger: true, certain: true })]
  await showTodos(Triage, { todos, reports: [report('a', -3)] }).opens('rescue')
})

test('a danger is dispatched at once, and an undo meant for it spares the decision before it', async () => {
  const list = showTodos(Triage, { todos: [], reports: [report('lift', 1, { danger: true }), report('lamp', 2)] })
  await list.opens('lift')
  await pressKeys('j', '1', 'k', '1', 'z')
  expect(
    list.received.filter(({ method, path }) => method === 'POST' && path.endsWith('/classification')),
  ).toMatchObject([{ body: { category: 'lift1' } }])
  expect(decided()).toContain('lamp1')
  sendDueDecisions(true)
  await waitFor(() => expect(decided()).toEqual([]))
  refusals.clear()
})

test('a second press does not dispatch the danger that opens next', async () => {
  const reports = ['gas', 'fire'].map((id, hours) => report(id, hours, { danger: true }))
  const list = showTodos(Triage, { todos: [], reports })
  await list.opens('gas')
  await pressKeys('1', '1')
  expect(decided()).toEqual(['gas1'])
  await waitFor(() => expect(decided()).toEqual([]))
  refusals.clear()
})

test('a digit does not take a suggestion that has just replaced another', async () => {
  const world = { todos: [], reports: [report('a', 1)] }
  const list = showTodos(Triage, world)
  await list.opens('a')
  world.reports[0]!.suggestions.reverse()
  refreshAll()
  await waitFor(() => expect(list.page.querySelector('kbd.off')).not.toBeNull())
  await pressKeys('1')
  expect(decided()).toEqual([])
  await waitFor(() => expect(list.page.querySelector('kbd.off')).toBeNull())
  await pressKeys('1')
  expect(decided()).toEqual(['a2'])
})

test('a category without a lead asks for one, and is sent with it', async () => {
  const before = categories.value
  onTestFinished(() => void (categories.value = before))
  const answers = { '/reference/departments': { items: [{ code: 'ZJJ', name_zh: '住建局', name_en: 'Housing' }] } }
  const list = showTodos(Triage, { todos: [], reports: [report('a', 1)], answers })
  await list.opens('a')
  categories.value = [{ code: 'a1', name_zh: '护栏', department: 'DDC' }] as typeof before
  await pressKeys('1')
  await waitFor(() => expect(list.page.textContent).toContain('这个类别还没有主办单位'))
  expect(decided()).toEqual([])
  await waitFor(() => list.page.querySelector<HTMLElement>('dialog [role=option]')!.click())
  await waitFor(() => expect([...pendingDecisions.values()][0]?.body).toEqual({ category: 'a1', lead: 'ZJJ' }))
})

test('the next reports are fetched before they are opened', async () => {
  const list = showTodos(Triage, { todos: [], reports: [report('first', 1), report('ahead', 2)] })
  await list.opens('first')
  await waitFor(() => expect(list.received.map(({ path }) => path)).toContain('/cases/ahead'))
})

test('a list that runs short fetches the rest by itself', async () => {
  const world = { todos: [], reports: [report('a', 1)], nextCursor: 'more' as string | null }
  const list = showTodos(Triage, world)
  await list.opens('a')
  Object.assign(world, { reports: [report('b', 2)], nextCursor: null })
  await waitFor(() => expect(list.rows()).toEqual(['b']))
})

test('a report that a colleague has open says so, and is passed over', async () => {
  const list = showTodos(Triage, { todos: [], reports: [report('a', 1, { held_by: '刘桂兰' }), report('b', 2)] })
  await list.opens('b')
  expect(list.texts('[data-todo=a]')[0]).toContain('刘桂兰正在办理')
})

const openDialog = (page: Element) => waitUntil(() => page.querySelector('dialog[open]'))

test('a choice that was begun before a colleague took the report hits no other', async () => {
  const world = { todos: [], reports: [report('a', 1), report('b', 2)] }
  const list = showTodos(Triage, world)
  await list.opens('a')
  await pressKeys('r')
  const dialog = await openDialog(list.page)
  world.reports.shift()
  refreshAll()
  await waitFor(() => expect(list.rows()).toEqual(['b']))
  await within(dialog).submit()
  await list.opens('b')
  expect(decided()).toEqual([])
})

test('a question that was not sent is there again after a reload', async () => {
  async function ask() {
    const list = showTodos(Triage, { todos: [], reports: [report('unclear', 1)] })
    await list.opens('unclear')
    await pressKeys('a')
    return { ...list, dialog: await openDialog(list.page) }
  }
  const before = await ask()
  await within(before.dialog).fill('问题', '在哪一侧？')
  before.unmount()
  const { dialog } = await ask()
  await waitFor(async () => expect((await within(dialog).field('问题')).value).toBe('在哪一侧？'))
})

test('S splits a second matter off', async () => {
  const answers = { '/cases/two': caseView({ case_id: 'two', actions: steps('split') }), '/cases/two/split': {} }
  const list = showTodos(Triage, { todos: [], reports: [report('two', 1, { picture: null })], answers })
  await waitFor(() => expect(list.page.textContent).toContain('拆为两件'))
  await pressKeys('s')
  const dialog = await openDialog(list.page)
  await enter(await waitUntil(() => dialog.querySelector('textarea')), '另外南门的井盖也坏了，走路会踩空。')
  await within(dialog).submit()
  await waitFor(() => expect(list.page.textContent).toContain('已拆为两件'))
  expect(JSON.stringify(list.received.find(({ path }) => path === '/cases/two/split'))).toContain('南门的井盖')
})

const merged = () => [...pendingDecisions.values()].map(({ caseId, body }) => [caseId, body])

test('ticked reports are merged into the oldest, which opens next', async () => {
  const list = showTodos(Triage, { todos: [], reports: [report('a', 1), report('b', 2), report('c', 3)] })
  await list.opens('a')
  await pressKeys('*', 'm')
  await within(await openDialog(list.page)).press('是同一件事，并案')
  await waitFor(() => expect(merged()).toEqual(['b', 'c'].map(id => [id, { master: 'a' }])))
  expect([list.current(), list.texts('a[href="/cases/a"]')]).toEqual(['a', ['打开主案']])
})

test('a merge into a case found by search names the dangers that it leaves out', async () => {
  const main = { ...report('main', 1), excerpt: '主管爆裂', state: 'classified', step: 2 }
  const reports = [report('gas', 1, { danger: true }), report('puddle', 2)]
  const answers = {
    '/cases/table': { items: [main] },
    '/cases/puddle': caseView(),
    '/cases/puddle/evidence': { items: [] },
  }
  const list = showTodos(Triage, { todos: [], reports, answers })
  await list.opens('gas')
  await pressKeys('x', 'j', 'x')
  await within(list.page).press('查找主案')
  const search = await openDialog(list.page)
  await enter(search.querySelector('input')!, '主管')
  await within(search).press('主管爆裂')
  await within(search).submit()
  await waitFor(() => expect(list.texts('dialog[open]')[0]).toMatch(/有1件可能危及人身.*gas/))
  await within(list.page).press('并入其余1件')
  expect([merged(), list.rows()]).toEqual([[['puddle', { master: 'main' }]], ['gas']])
})

test('a dispatcher whom no alert reaches is told whom to ask', async () => {
  const answers = { '/me/contacts': { items: [], linkable: [] }, '/me/notifications': { channels: [] } }
  const { page } = openAs('dispatcher', NoAlerts, {}, answers)
  await waitFor(() => expect(page.textContent).toMatch(/关掉页面就收不到危险警报.*请找区里的运维人员/s))
})

test('the ticked reports are refused at once, and taken back at once', async () => {
  const list = showTodos(Triage, { todos: [], reports: [report('a', 1), report('b', 2)] })
  document.body.append(list.page)
  onTestFinished(() => list.page.remove())
  await list.opens('a')
  await pressKeys('*', 'r')
  const dialog = await openDialog(list.page)
  await pressKeys('5')
  await within(dialog).submit()
  await waitFor(() => expect(list.page.textContent).toContain('2件已不予受理'))
  expect([pendingDecisions.size, list.rows()]).toEqual([2, []])
  await pressKeys('z')
  expect([pendingDecisions.size, list.rows()]).toEqual([0, ['a', 'b']])
})

test('a merge of ticked reports warns of another community', async () => {
  const reports = [report('a', 1, { community: 'c01' }), report('b', 2, { community: 'c02' })]
  const list = showTodos(Triage, { todos: [], reports })
  await list.opens('a')
  await pressKeys('*', 'm')
  await waitFor(() => expect(list.texts('dialog[open]')[0]).toContain('两件不在同一个社区'))
  expect(merged()).toEqual([])
})

test('a decision that the server refuses comes back to the top of its group with its reason', async () => {
  onTestFinished(() => refusals.clear())
  // Neither is due today, whatever the time of day.
  const list = showTodos(Triage, { todos: [], reports: [report('a', 25), report('b', 26)] })
  await list.opens('a')
  await pressKeys('j', '1')
  sendDueDecisions(true)
  await waitFor(() => expect(list.rows()).toEqual(['b', 'a']))
  expect(list.texts('[data-todo=b]')[0]).toContain('没有办成')
  list.page.querySelector<HTMLElement>('[data-todo=b] button')!.click()
  await waitFor(() => expect(list.texts('[role=alert]').join()).toMatch(/没有办成.*not_found/))
})

test('a ticket’s row has the urgency that the city gave it', async () => {
  const list = showTodos(Triage, { todos: [], reports: [report('a', 1, { city_urgency: '特急' })] })
  await waitFor(() => expect(list.texts('[data-todo]')[0]).toContain('12345：特急'))
})

test('a complaint is not sent to its investigator before it has a version', async () => {
  categories.value = [{ code: 'a1', procedure: 'complaint' }] as typeof categories.value
  onTestFinished(() => void (categories.value = []))
  const answers = {
    '/cases/a': caseView({ case_id: 'a', state: 'reported' }),
    '/cases/a/confidentiality': { version: 2 },
  }
  const list = showTodos(Triage, { todos: [], reports: [report('a', 1)], answers })
  await list.opens('a')
  await pressKeys('1')
  await waitFor(() => expect(list.page.querySelector('.redact')).not.toBeNull())
  expect(decided()).toEqual([])
})

test('Q narrows the reports by words that stay out of every address', async () => {
  const reports = [report('pipe', 1), report('lamp', 2)]
  const answers = { '/desks/triage/search': { items: reports.slice(0, 1), next_cursor: null, names: {} } }
  const list = showTodos(Triage, { todos: [], reports, answers })
  await list.opens('pipe')
  const search = await waitUntil(
    async () => (await pressKeys('q'), list.page.querySelector<HTMLInputElement>('.narrowing input')),
  )
  await enter(search, 'leak')
  await waitFor(() => expect(list.rows()).toEqual(['pipe']))
  expect([location.href, ...list.received.map(({ path }) => path)].join()).not.toContain('leak')
})

test('one key gives a report to its street office, and leaves an unlikely category to the dispatcher', async () => {
  const suggestions = ['b1', 'b2'].map(category => ({ category, share: 0.3 }))
  const reports = [report('a', 1, { street_office: 'QSZ' }), report('b', 2, { street_office: 'BSZ', suggestions })]
  await showTodos(Triage, { todos: [], reports }).opens('a')
  await pressKeys('p', 'p', '2')
  expect([...pendingDecisions.values()].map(({ body }) => body)).toMatchObject([
    { category: 'a1', lead: 'QSZ' },
    { category: 'b2', lead: 'BSZ' },
  ])
})
