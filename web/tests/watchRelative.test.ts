import { expect, test } from 'vitest'
import RegisteredRelative from '../src/phone/care/RegisteredRelative.vue'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

const items = [
  { person_id: 'husband', facts: { emergency_name: null, emergency_phone: null } },
  { person_id: 'wife', facts: { emergency_name: '儿子安军', emergency_phone: '120****8888' } },
]

test.each([
  ['wife', '亲属：儿子安军 120****8888'],
  ['husband', '还没有紧急联系电话'],
])('the form of a watch over the %s says "%s"', async (personId, text) => {
  fakeServer(() => json({ items }))
  const page = document.createElement('div')
  mount(page, RegisteredRelative, { household: 'h1', personId })
  await waitFor(() => expect(page.textContent).toContain(text))
})
