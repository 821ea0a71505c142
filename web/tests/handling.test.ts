import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { h, type SetupContext } from 'vue'
import { pendingDecisions, undo } from '../src/case/centre/triageDecisions'
import Triage from '../src/desk/triage/Triage.vue'
import { wideScreen } from '../src/router/router'
import { pressKeys } from './controls'
import { inHours, showTodos } from './todos'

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

const report = (id: string, dueInHours: number) => ({
  case_id: id,
  number: id,
  excerpt: id,
  version: 1,
  reported_at: inHours(-1),
  due_at: inHours(dueInHours),
  suggestions: [{ category: '0202', share: 0.5 }],
})

test('a written answer is chosen for one report, and the next is left to its category', async () => {
  const list = showTodos(Triage, { todos: [], reports: [report('first', 1), report('next', 2)] })
  await list.opens('first')
  await pressKeys('b', '1', '1')
  const bodies = [...pendingDecisions.values()].map(({ body }) => body)
  expect(bodies).toEqual([{ category: '0202', written: true }, { category: '0202' }])
})
