import { expect, test, vi } from 'vitest'
import Urging from '../src/desk/urging/Urging.vue'
import { account } from '../src/session/session'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

vi.mock('../src/desk/urging/UrgedCase.vue', () => ({ __esModule: true, default: () => null }))

test('the overdue list marks a late signature and a supervision', async () => {
  const order = {
    order_id: 'order',
    case_id: 'case',
    state: 'offered',
    excerpt: '路灯不亮',
    parts: [{ department: 'CGJ', state: 'open', due_at: '2099-01-05T00:00:00Z' }],
    supervision: { text: '今天办结。', due_on: '2099-01-05' },
  }
  account.value = { roles: ['dispatcher'] } as typeof account.value
  fakeServer(({ path }) => json({ items: path.startsWith('/orders?') ? [order] : [] }))
  const page = document.createElement('div')
  mount(page, Urging)
  await waitFor(() => expect(page.textContent).toContain('签收已超期'))
  expect(page.textContent).toContain('督办中 · ')
})
