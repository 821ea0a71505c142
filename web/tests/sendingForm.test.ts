import { expect, test } from 'vitest'
import ActionForm from '../src/steps/ActionForm.vue'
import { openAs } from './pages'
import { fakeServer, refusal } from './server'
import { waitFor } from './waiting'

test('a form takes no more words while it is sent, and takes them again once it is refused', async () => {
  const { page } = openAs('committee', ActionForm, {
    step: 'add_text',
    view: { case_id: 'c', given: { text: '还在漏水' } },
  })
  let answer: (response: Response) => void
  const response = new Promise<Response>(resolve => (answer = resolve))
  fakeServer(() => response)
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  await waitFor(() => expect(page.querySelector('textarea')!.readOnly).toBe(true))
  answer!(refusal(422, 'invalid'))
  await waitFor(() => expect(page.querySelector('textarea')!.readOnly).toBe(false))
})
