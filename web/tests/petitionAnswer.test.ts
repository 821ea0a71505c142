import { expect, test, vi } from 'vitest'
import type { SetupContext } from 'vue'
import Sheets from '../src/case/petition/Sheets.vue'
import { openAs } from './pages'

vi.mock('../src/case/proceedings/CaseSheet.vue', () => ({
  default: (_: object, { slots }: SetupContext) => slots.default!(),
}))

function printAnswer(stage: string, report: object) {
  const conclusion = { finding: 'not_upheld', department: 'XFJ', on: '2026-03-09' }
  const view = { case_id: 'c', conclusion_text: '面积与协议一致。', proceeding: { petition: { stage }, conclusion } }
  const caseView = { number: '1', reported_at: '2026-03-02T02:00:00Z', ...report }
  return openAs('committee', Sheets, { view, caseView, isAnswered: true }).page.textContent
}

test.each(['first', 'review', 'final'])(
  '信访工作条例 32: the %s answer states the request before the decision',
  stage => {
    const printed = printAnswer(stage, { text: '请补足六平方米。', additions: [{ text: '并补发过渡费。' }] })
    expect(printed).toMatch(/请求如下：.*请补足六平方米。.*并补发过渡费。.*结论为.*面积与协议一致。/)
  },
)

test('信访工作条例 32: a request without readable words leaves room to write it in', () => {
  expect(printAnswer('first', { text: '' })).toContain('在此写明信访人的请求')
})

test('the dispatcher’s version is not printed as the petitioner’s own request', () => {
  const printed = printAnswer('first', { text: '转办稿', withheld: true })
  expect(printed).toContain('在此写明信访人的请求')
  expect(printed).not.toContain('转办稿')
})
