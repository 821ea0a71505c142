import { expect, test } from 'vitest'
import ReporterForm from '../src/case/steps/ReporterForm.vue'
import { typeInto } from './controls'
import { openAs } from './pages'
import { waitFor } from './waiting'

test('the refusal of an empty answer goes once there is an answer', async () => {
  const asked = { case_id: 'c', question: '哪个单元？', actions: [{ step: 'answer_question' }] }
  const { page, says } = openAs('committee', ReporterForm, { case: asked, lines: [] })
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  await says('请写几个字')
  await typeInto(page.querySelector('textarea')!, '五单元')
  await waitFor(() => expect(page.textContent).not.toContain('请写几个字'))
})

test('a question says what silence leads to', async () => {
  const asked = {
    case_id: 'd',
    state: 'awaiting_reporter',
    question: '哪一栋？',
    actions: [{ step: 'answer_question' }],
  }
  const { says } = openAs('committee', ReporterForm, { case: { ...asked, due_at: '2099-01-05T00:00:00Z' }, lines: [] })
  await says('到时没有回答')
})
