import { afterEach, expect, test, vi } from 'vitest'
import AtDesk from '../src/desk/orders/Orders.vue'
import OnPhone from '../src/phone/Orders.vue'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

const { frame } = vi.hoisted(() => ({
  frame: () => ({
    __esModule: true,
    default: (_: object, { slots }: { slots: Record<string, () => unknown> }) => [
      slots.tools?.(),
      (slots.list ?? slots.default)?.(),
    ],
  }),
}))
vi.mock('../src/phone/Frame.vue', frame)
vi.mock('../src/desk/Panes.vue', frame)
vi.mock('../src/desk/orders/OrderPane.vue', frame)
vi.mock('../src/case/steering/DepartmentTools.vue', frame)
vi.mock('../src/phone/prefetch', () => ({ prefetchOrders: () => {} }))

afterEach(() => void vi.useRealTimers())

test.each([
  ['desk', AtDesk],
  ['phone', OnPhone],
])('orders that came without their texts say so, and get them later: %s', async (_, list) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const items = ['signed', 'returned'].map(state => ({
    order_id: state,
    state,
    excerpt: null as string | null,
    offered_at: '2026-03-02T01:00:00Z',
  }))
  fakeServer(({ path }) => json({ items: path.startsWith('/department/orders') ? items : [], next_cursor: null }))
  const page = document.createElement('div')
  mount(page, list)
  await waitFor(() => expect(page.textContent).toContain('1张工单的内容和地址'))
  await vi.advanceTimersByTimeAsync(10_000)
  items[0]!.excerpt = '路灯不亮'
  await waitFor(() => {
    vi.advanceTimersByTime(3000)
    expect(page.textContent).toContain('路灯不亮')
  })
  expect(page.textContent).not.toContain('内容和地址')
})
