import { expect, test } from 'vitest'
import ReporterForm from '../src/case/steps/ReporterForm.vue'
import { show } from './committeeDesk'
import { waitFor } from './waiting'

test('the refusal of an empty answer goes once there is an answer', async () => {
  const asked = { case_id: 'c', question: '哪个单元？', actions: [{ step: 'answer_question' }] }
  const { page, says } = show(ReporterForm, { case: asked, lines: [] }, {})
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  await says('请写几个字')
  page.querySelector('textarea')!.value = '五单元'
  page.querySelector('textarea')!.dispatchEvent(new Event('input'))
  await waitFor(() => expect(page.textContent).not.toContain('请写几个字'))
})

test('a question says what silence leads to', async () => {
  const asked = {
    case_id: 'd',
    state: 'awaiting_reporter',
    question: '哪一栋？',
    actions: [{ step: 'answer_question' }],
  }
  const { says } = show(ReporterForm, { case: { ...asked, due_at: '2099-01-05T00:00:00Z' }, lines: [] }, {})
  await says('到时没有回答')
})
