import { expect, test } from 'vitest'
import ActionForm from '../src/steps/ActionForm.vue'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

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
  mount(page, ActionForm, { step: 'redirect', view: { case_id: 'case', order_id: 'order' } })
  page.querySelector<HTMLElement>('.pick .button')!.click()
  const offered = () => [...document.querySelectorAll('[role=option]')].map(each => each.textContent)
  await waitFor(() => expect(offered()).toEqual(['住建局', '燃气所', '城管局退回过本案', '供电所退回过本案']))
})
