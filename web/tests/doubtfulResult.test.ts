/** Nothing about a result is taken on trust: each reader is told what is in doubt, and can act. */
import { afterEach, expect, test, vi } from 'vitest'
import ResultWarnings from '../src/case/doubts/ResultWarnings.vue'
import TaskPane from '../src/desk/triage/TaskPane.vue'
import { openAs } from './pages'
import { AT, caseView, steps, TODO } from './panes'

vi.mock('../src/desk/inbox/state', () => ({ useInbox: () => ({ list: { rows: [] } }) }))
afterEach(() => vi.dynamicImportSettled())

const warnings = (changes: object, entry: object, role: string) =>
  openAs(role, ResultWarnings, { view: caseView({ cycle: 1, ...changes }), entries: [{ cycle: 1, ...entry }] })

function showTask(kind: string, step: string, changes: object) {
  const view = caseView({ actions: steps(step), ...changes })
  const answers = { '/cases/c': view, '/cases/c/timeline': { entries: [] }, '/cases/c/orders': { items: [] } }
  return openAs('dispatcher', TaskPane, { todo: { ...TODO, kind } }, answers)
}

test.each([
  [1, true],
  [2, false],
])('whoever checks is warned of a photo that was used before, but not after a rework (cycle %i)', (cycle, isWarned) => {
  const { page } = warnings({ cycle, actions: steps('pass_check') }, { detail: { photo_reused: 'yes' } }, 'worker')
  expect(page.textContent.includes('不要只看照片')).toBe(isWarned)
})

test.each([
  ['clerk', true],
  ['reporter', false],
])('a reporter is told if her rating was entered for her (by the %s)', async (role, isTold) => {
  const rated = { mine: true, score: 5, actions: steps('correct_rating') }
  const { page, says } = warnings(rated, { role, detail: { score: '5' } }, 'resident')
  await says('修改评价')
  expect(page.textContent.includes('工作人员替您登记')).toBe(isTold)
})

test('the dispatcher rules on the time of a late result, with a reason', async () => {
  const time_claim = { done_at: AT, received_at: AT }
  const { page, press, tick, fill, posts } = showTask('time_claim', 'rule_on_result_time', { time_claim })
  await press('认定办结时间')
  await tick('是')
  await fill('原因', '网格员证实当天已修好')
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  await posts(['/cases/c/result-time', { accepted: true, reason: '网格员证实当天已修好' }])
})

test('the dispatcher enters an answer that was given by phone', async () => {
  const { page, press, fill, posts } = showTask('question', 'answer_question', { question: '是哪一盏？' })
  await press('代录答复')
  await fill('说明', '东门第二盏')
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  await posts(['/cases/c/answer', { text: '东门第二盏' }])
})
