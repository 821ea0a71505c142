import { expect, test, vi } from 'vitest'
import { createApp, effectScope, h } from 'vue'
import { readAddress } from '../src/api/answers'
import ActionForm from '../src/desk/forms/ActionForm.vue'
import { fakeServer, json, refusal } from './server'

const WAIT = { timeout: 4000 }

test('a form whose case has moved on reads it again, and says that the text is kept', async () => {
  let version = 1
  fakeServer(({ method }) => (method === 'POST' ? refusal(412, 'stale_version') : json({ version })))
  const { answer } = effectScope().run(() => readAddress<string, { version: number }>(() => '/cases/c'))!
  await vi.waitUntil(() => answer.value, WAIT)
  const given = { text: '请下午再来' }
  const page = document.createElement('div')
  createApp(() => h(ActionForm, { step: 'add_text', view: { case_id: 'c', given, ...answer.value } })).mount(page)
  version = 2
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  await vi.waitFor(() => expect(answer.value!.version).toBe(2), WAIT)
  expect(page.textContent).toContain('您填的都还在')
})
