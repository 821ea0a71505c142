import { expect, test, vi } from 'vitest'
import { type Component } from 'vue'
import type { CaseView, OrderView, TimelineEntry } from '../src/api/types'
import { stageEntries, caseDeadline } from '../src/case/course'
import StageProgress from '../src/case/desk/StageProgress.vue'
import OrderParts from '../src/case/OrderParts.vue'
import CrewNotes from '../src/case/steering/CrewNotes.vue'
import { latestSupervisor } from '../src/case/steering/supervision'
import { t } from '../src/case/steering/words'
import LastCompletion from '../src/phone/orders/LastCompletion.vue'
import { mount } from './pages'

vi.mock('../src/outbox/outbox', () => {
  const path = '/department/orders/first/completion'
  return {
    entries: {
      value: [{ kind: 'complete', state: 'arrived', keptAt: Date.now(), caseId: 'lamp', title: '路灯', path }],
    },
  }
})
vi.mock('../src/api/query', async original => {
  const { ref } = await import('vue')
  const note = { note_id: 'n', by: 'a', at: '2026-03-02T01:00:00Z', text: '带梯子' }
  const itemOf = (path: string) => (path.endsWith('/notes') ? note : { account_id: 'a', name: '王芳' })
  return {
    ...(await original<object>()),
    useQuery: (path: () => string) => ({ data: ref({ items: [itemOf(path())] }) }),
  }
})

function textOf(component: Component, props: Record<string, unknown>) {
  const page = document.createElement('div')
  mount(page, component, props)
  return page.textContent
}

test('a result is no longer said to await its check once the case has come back', () => {
  const beside = (order: object) => textOf(LastCompletion, { orders: [order] })
  expect(beside({ case_id: 'lamp', order_id: 'first' })).toContain('核查')
  expect(beside({ case_id: 'bench', order_id: 'other' })).toContain('核查')
  expect(beside({ case_id: 'lamp', order_id: 'second' })).toBe('')
})

test.each(['in_progress', 'answered', 'checked', 'closed'])(
  'sending a case back from %s does not classify it',
  from => {
    const states = ['reported', 'classified', from, 'classified', 'in_progress']
    const entries = states.map((state, position) => ({ state, position }) as TimelineEntry)
    expect(stageEntries(entries, 3).slice(0, 3)).toEqual([entries[0], entries[1], entries[4]])
  },
)

test('a case that a department has signed is shown as being handled, not as awaiting feedback', () => {
  const at = '2026-03-02T01:00:00Z'
  const entries = ['reported', 'classified', 'in_progress'].map((state, position) => ({ state, position, at }))
  const page = document.createElement('div')
  const view = { state: 'in_progress', step: 3 }
  mount(page, StageProgress, { view, entries, late: false, awaitsUser: true, actorName: () => '' })
  expect(page.querySelector('.awaited')?.textContent).toMatch(/^处置.*等您处理/)
})

test('the crew reads a note with its author', () => {
  expect(textOf(CrewNotes, { order: { order_id: 'first' } })).toMatch(/带梯子.*王芳/)
})

test('an overdue order tells its lead why it cannot be extended', () => {
  const late = {
    state: 'signed',
    co_handlers: [],
    due_at: '2020-01-01T00:00:00Z',
    actions: [{ step: 'ask_suspension' }],
  }
  const shown = (fields: object) => textOf(OrderParts, { order: { ...late, ...fields }, names: {} })
  expect(shown({})).toMatch(/已超期.*不能再申请延期.*申请挂起/)
  expect(shown({ due_at: '2999-01-01T00:00:00Z' })).toBe('')
  expect(shown({ actions: [] })).toBe('')
})

test('a supervision keeps its author in later rounds', () => {
  const given = (at: string, role: string) => ({ history: [{ step: 'supervise', at, detail: { role } }] })
  const orders = [{}, given('2026-03-03T01:00:00Z', 'inspector'), given('2026-03-02T01:00:00Z', 'dispatcher')]
  expect(latestSupervisor(orders as OrderView[])).toBe('督查员')
  expect(t.given('', '3月2日')).toBe('提出时间：3月2日')
})

test.each([
  [true, 'reported', false],
  [true, 'classified', true],
  [false, 'reported', true],
])('with danger %s, a %s case counts down to its deadline: %s', (danger, state, counts) => {
  const view = { danger, state, due_at: '2026-03-05T08:00:00Z', reported_at: '2026-03-02T08:00:00Z' } as CaseView
  expect(caseDeadline(view, [], []) !== null).toBe(counts)
})
