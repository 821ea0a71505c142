import { afterEach, expect, test } from 'vitest'
import type { CategoryView, TimelineEntry } from '../src/api/types'
import { createNames } from '../src/case/names'
import ReporterForm from '../src/case/steps/ReporterForm.vue'
import { buildTimeline } from '../src/case/timeline'
import { laterCycleName, stateName } from '../src/district/procedures/words'
import { categories } from '../src/session/session'
import ActionForm from '../src/steps/ActionForm.vue'
import { words } from '../src/words/words'
import { openAs } from './pages'

const OF_REPAIRS = /修[好错]|返工|解决|核查|现场/
const PROCEDURES = ['application', 'dispute', 'petition'] as const
const STEPS = ['report', 'work_order.completed', 'pass_check', 'fail_check', 'record_satisfied', 'confirm_outcome']

afterEach(() => (categories.value = []))

function listWords(procedure: CategoryView['procedure']): string {
  categories.value = [{ code: 'x', procedure } as CategoryView]
  const subject = { category: 'x', cycle: 2 }
  const detail = { resolved: 'true', score: '5' }
  const entries = STEPS.map(step => ({ step, detail, role: 'clerk' }) as unknown as TimelineEntry)
  const lines = buildTimeline(
    entries,
    [],
    createNames(() => []),
    subject,
  )
  const states = Object.keys(words.states).map(state => stateName({ ...subject, state }))
  return [...states, laterCycleName(subject), ...lines.flatMap(({ title, facts }) => [title, ...facts])].join()
}

test.each(PROCEDURES)('the states, orders and timeline of the procedure %s have no word of a repair', procedure => {
  expect(listWords('repair')).toMatch(OF_REPAIRS)
  expect(listWords(procedure)).not.toMatch(OF_REPAIRS)
})

test.each(PROCEDURES)('the procedure %s asks for a rating of the service and nothing else', async procedure => {
  const view = { case_id: procedure, restriction: { procedure }, actions: [{ step: 'record_satisfied' }] }
  const own = openAs('committee', ReporterForm, { case: view, lines: [] })
  await own.says('对这次服务满意吗')
  expect(own.page.querySelectorAll('[name=score]')).toHaveLength(5)
  expect(own.page.textContent).not.toMatch(OF_REPAIRS)
})

test.each([
  ['repair', true],
  ['application', false],
])('whether the desk asks if the %s is solved: %s', async (procedure, asks) => {
  const view = { case_id: procedure, restriction: { procedure }, actions: [{ step: 'record_satisfied' }] }
  const { page, says } = openAs('committee', ActionForm, { view, step: 'record_satisfied' })
  await says('记录评价')
  expect(page.textContent.includes('解决了吗')).toBe(asks)
})

test('a party can ask for more mediation instead of rating', async () => {
  const actions = [{ step: 'record_satisfied' }, { step: 'record_dissatisfied' }]
  const view = { case_id: 'again', restriction: { procedure: 'dispute' }, actions }
  const { page, says } = openAs('committee', ReporterForm, { case: view, lines: [] })
  await says('请求再次调解')
  page.querySelector<HTMLElement>('button.plain')!.click()
  await says('还需要办什么')
  expect(page.querySelector('[name=score]')).toBeNull()
})
