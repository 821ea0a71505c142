import { expect, test, vi } from 'vitest'
import { createApp } from 'vue'
import ActionForm from '../src/desk/forms/ActionForm.vue'
import { fakeServer, json } from './server'

const WAIT = { timeout: 4000 }
const departments = [
  { code: 'CGJ', name_zh: '城管局' },
  { code: 'GDS', name_zh: '供电所' },
  { code: 'ZJJ', name_zh: '住建局' },
  { code: 'RQS', name_zh: '燃气所' },
]

test('a redirect offers the departments that have returned the case last, and marks them', async () => {
  const orders = [
    { department: 'GDS', state: 'returned' },
    { department: 'ZJJ', state: 'recalled' },
    { department: 'CGJ', state: 'returned' },
  ]
  fakeServer(({ path }) => json({ items: path.endsWith('/orders') ? orders : departments }))
  const page = document.body.appendChild(document.createElement('div'))
  const app = createApp(ActionForm, { step: 'redirect', view: { case_id: 'case', order_id: 'order' } })
  app.mount(page)
  page.querySelector<HTMLElement>('.pick .button')!.click()
  const offered = () => [...document.querySelectorAll('[role=option]')].map(each => each.textContent)
  await vi.waitFor(() => expect(offered()).toEqual(['住建局', '燃气所', '城管局退回过本案', '供电所退回过本案']), WAIT)
  app.unmount()
})
