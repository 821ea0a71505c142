import { expect, test, vi } from 'vitest'
import Supervision from '../src/desk/urging/Supervision.vue'
import { account } from '../src/session/session'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

vi.mock('../src/desk/queue/CasePane.vue', () => ({ __esModule: true, default: () => null }))

test('a supervised order is listed with the date of its supervision, and whose instruction it is', async () => {
  const order = {
    order_id: 'order',
    case_id: 'case',
    state: 'offered',
    excerpt: '路灯不亮',
    parts: [{ department: 'CGJ', state: 'open', due_at: '2020-01-05T00:00:00Z' }],
    supervision: { text: '今天办结。', instructed_by: '王区长', due_on: '2099-01-05' },
  }
  account.value = { roles: ['inspector'] } as typeof account.value
  fakeServer(({ path }) => json({ items: path.startsWith('/orders?supervised') ? [order] : [] }))
  const page = document.createElement('div')
  mount(page, Supervision)
  await waitFor(() => expect(page.textContent).toContain('督办期限：剩'))
  expect(page.textContent).toContain('批示领导：王区长')
})
