import { beforeEach, expect, test, vi } from 'vitest'
import { defineComponent, h, type SetupContext } from 'vue'
import { refreshAll } from '../src/api/query'
import { useTodoCount } from '../src/desk/inbox/count'
import Inbox from '../src/desk/inbox/Inbox.vue'
import { KINDS } from '../src/desk/inbox/kinds'
import { byUrgency, groupRows } from '../src/desk/inbox/rows'
import { wideScreen } from '../src/router/router'
import { useStepTaken } from '../src/steps/taken'
import { useKeys } from '../src/ui/keys'
import { pressKeys } from './controls'
import { inHours, lateTodo, showTodos, todo, type World } from './todos'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: object, { slots }: SetupContext) => h('div', slots.default!()),
}))

beforeEach(() => {
  vi.spyOn(wideScreen, 'matches', 'get').mockReturnValue(true)
  Element.prototype.scrollIntoView = () => {}
})

const Pane = defineComponent({
  props: ['todo', 'todos'],
  emits: ['done'],
  setup(props, { emit }) {
    const finish = () => emit('done', '办好了')
    useKeys([{ keys: ['y'], name: () => '办完', handler: finish }])
    const reportStep = useStepTaken()
    return () =>
      h('div', [
        h('textarea'),
        h('button', { onClick: finish }, props.todos ? '一起办' : '办完'),
        h('button', { onClick: () => reportStep('结论已提交') }, '提交结论'),
      ])
  },
})
const loadPane = () => Promise.resolve({ __esModule: true, default: Pane })
KINDS.topic.pane = KINDS.topic.bulk = loadPane

const topics = (...keys: string[]): World => ({ todos: keys.map(key => todo(key, 'topic')) })

test('rows are grouped by danger, then by the district’s day of their deadline', () => {
  const now = Date.parse('2026-03-02T10:00:00+08:00')
  const rows = [
    todo('undated', 'task'),
    todo('tomorrow', 'task', { due_at: '2026-03-03T00:30:00+08:00' }),
    todo('tonight', 'task', { due_at: '2026-03-02T23:30:00+08:00' }),
    todo('just passed', 'task', { due_at: '2026-03-02T09:59:00+08:00' }),
    todo('denied', 'triage', { danger: true, danger_denied: true }),
    todo('possible', 'triage', { danger: true }),
    todo('certain', 'unsigned', { danger: true, certain: true }),
  ].sort(byUrgency)
  expect(groupRows(rows, now).map(({ group, rows }) => `${group}: ${rows.map(row => row.key).join()}`)).toEqual([
    'danger: certain,possible,denied',
    'late: just passed',
    'today: tonight',
    'later: tomorrow,undated',
  ])
})

test('related kinds share a chip, which narrows the rows, and the sidebar has the same total', async () => {
  const WithCount = defineComponent(() => {
    const count = useTodoCount()
    return () => [h(Inbox), h('output', count.value?.waiting)]
  })
  const list = showTodos(WithCount, { todos: [lateTodo('a', 'task'), todo('b', 'vote'), todo('c', 'hearing')] })
  await list.opens('a')
  expect(list.chips()).toEqual(['全部3', '委托事项1', '议事2'])
  expect(list.texts('output')).toEqual(['3'])
  await list.press('议事')
  await list.opens('b')
  expect([list.rows(), location.hash]).toEqual([['b', 'c'], '#vote/b'])
})

test('a long list counts the rows that are not loaded, and loads them on demand', async () => {
  const todos = Array.from({ length: 60 }, (_, index) => todo(`${index}`, 'task'))
  const list = showTodos(Inbox, { todos })
  await list.opens('0')
  expect([list.chips()[0], list.rows().length]).toEqual(['全部60', 50])
  await list.press('显示更多')
  await waitFor(() => expect(list.rows()).toHaveLength(60))
})

test('a link to a chip finds its rows beyond the first page of all', async () => {
  const todos = [...Array.from({ length: 60 }, (_, index) => lateTodo(`${index}`, 'task')), todo('last', 'vote')]
  await showTodos(Inbox, { todos }, '#vote/last').opens('last')
})

test('a missing service is named in plain words, and the list does not claim that all is done', async () => {
  const { page } = showTodos(Inbox, { todos: [], missing: ['dispatch'] })
  await waitFor(() => expect(page.textContent).toContain('工单和审批暂时读不到'))
  expect(page.textContent).not.toMatch(/dispatch|都办完了/)
})

test('the next row opens when one is done, and after the last the one above it', async () => {
  const world = topics('a', 'b', 'c')
  const list = showTodos(Inbox, world)
  await list.opens('a')
  await pressKeys('j')
  for (const next of ['c', 'a']) {
    await waitUntil(() => list.page.querySelector('textarea'))
    world.todos = world.todos.filter(each => each.key !== list.current())
    await list.press('办完')
    await list.opens(next)
  }
  expect(list.page.textContent).toContain('办好了')
})

test('a refresh neither moves the selection nor drops what is typed, even if the row has gone', async () => {
  const world = topics('a', 'b')
  const list = showTodos(Inbox, world)
  const field = await waitUntil(() => list.page.querySelector('textarea'))
  world.todos = [lateTodo('new', 'topic'), todo('b', 'topic')]
  refreshAll()
  await waitFor(() => expect(list.rows()).toEqual(['new', 'b']))
  expect(list.page.querySelector('textarea')).toBe(field)
  expect(list.page.textContent).toContain('已不在待办里')
})

test("a row that leaves after the user's own step is done, and the one after it is not", async () => {
  const world = topics('a', 'b', 'c')
  const list = showTodos(Inbox, world)
  await waitUntil(() => list.page.querySelector('textarea'))
  await list.press('提交结论')
  world.todos.shift()
  refreshAll()
  await list.opens('b')
  expect(list.page.textContent).toContain('结论已提交')
  world.todos.shift()
  refreshAll()
  await waitFor(() => expect(list.page.textContent).toContain('已不在待办里'))
})

test('ticked rows are of one kind, and are finished together', async () => {
  const list = showTodos(Inbox, { todos: [...topics('a', 'b').todos, todo('c', 'task', { due_at: inHours(99) })] })
  await list.opens('c')
  await pressKeys('x', 'j', '*')
  await waitFor(() => expect(list.page.textContent).toContain('一起办'))
  expect(list.page.textContent).toContain('已选2件')
  await list.press('一起办')
  await list.opens('c')
})

test('a kind without a pane leads to its page with Enter', async () => {
  await showTodos(Inbox, { todos: [todo('h', 'hearing')] }).opens('h')
  await pressKeys('Enter')
  expect(location.pathname + location.hash).toBe('/desk/decisions#hearing-h')
})

test('a link opens the row of its order', async () => {
  const todos = [todo('a', 'topic'), todo('b', 'topic', { order_id: 'order' })]
  await showTodos(Inbox, { todos }, '#all/order').opens('b')
})

test('a link to a matter that is not listed leads to its own page', async () => {
  showTodos(Inbox, topics('a'), '#visit/old')
  await waitFor(() => expect(location.pathname).toBe('/cases/old'))
})

test('a reload keeps the open row, and stays in the list if that row is done', async () => {
  const first = showTodos(Inbox, topics('a', 'b'))
  await first.opens('a')
  await pressKeys('j')
  first.unmount()
  const second = showTodos(Inbox, topics('a', 'b'), location.hash, history.state as object)
  await second.opens('b')
  second.unmount()
  await showTodos(Inbox, topics('a'), location.hash, history.state as object).opens('a')
})

test('a second press does not finish the matter that has opened by itself, but a later one does', async () => {
  const list = showTodos(Inbox, topics('a', 'b', 'c'))
  await waitUntil(() => list.page.querySelector('textarea'))
  await pressKeys('y', 'y', 'y')
  expect(list.current()).toBe('b')
  await waitFor(async () => {
    await pressKeys('y')
    expect(list.current()).toBe('c')
  })
})

test('the ticked rows take a key from the open one', async () => {
  const list = showTodos(Inbox, topics('a', 'b'))
  await waitUntil(() => list.page.querySelector('textarea'))
  await pressKeys('j', 'x', 'k')
  await waitFor(() => expect(list.texts('.bulk')[0]).toContain('一起办'))
  await pressKeys('y')
  expect([list.current(), list.texts('.ticked')]).toEqual(['a', []])
})

async function changeKind(world: World, list: ReturnType<typeof showTodos>) {
  world.todos = [todo('a', 'hearing')]
  const asked = list.received.length
  refreshAll()
  await waitUntil(() => list.received.length > asked)
}

test('the pane follows when its row changes kind, and a key for the old pane does nothing', async () => {
  const world = topics('a')
  const list = showTodos(Inbox, world)
  await waitUntil(() => list.page.querySelector('textarea'))
  await changeKind(world, list)
  await waitUntil(() => list.page.querySelector('a[href="/desk/decisions#hearing-a"].main'))
  await pressKeys('Enter')
  expect(location.pathname + location.hash).toBe('/desk#all/a')
})

test('a pane with typed words says that its row has changed kind, and follows once they are gone', async () => {
  const world = topics('a')
  const list = showTodos(Inbox, world)
  const field = await waitUntil(() => list.page.querySelector('textarea'))
  field.value = '写了一半'
  field.dispatchEvent(new Event('input', { bubbles: true }))
  await changeKind(world, list)
  await waitFor(() => expect(list.page.textContent).toContain('这一件已变为'))
  expect(list.page.querySelector('textarea')).toBe(field)
  field.value = ''
  await waitFor(() => expect(list.page.querySelector('textarea')).toBeNull())
})
