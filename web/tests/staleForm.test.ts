import { expect, test } from 'vitest'
import { effectScope, h } from 'vue'
import { useCustomQuery } from '../src/api/query'
import ActionForm from '../src/steps/ActionForm.vue'
import { mount } from './pages'
import { fakeServer, json, refusal } from './server'
import { waitFor, waitUntil } from './waiting'

test('a form whose case has moved on reads it again, and says that the text is kept', async () => {
  let version = 1
  fakeServer(({ method }) => (method === 'POST' ? refusal(412, 'stale_version') : json({ version })))
  const { data } = effectScope().run(() => useCustomQuery<string, { version: number }>(() => '/cases/c'))!
  await waitUntil(() => data.value)
  const given = { text: '请下午再来' }
  const page = document.createElement('div')
  mount(page, () => h(ActionForm, { step: 'add_text', view: { case_id: 'c', given, ...data.value } }))
  version = 2
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  await waitFor(() => expect(data.value!.version).toBe(2))
  expect(page.textContent).toContain('您填的都还在')
})
