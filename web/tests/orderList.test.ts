import { expect, test, vi } from 'vitest'
import Orders from '../src/phone/Orders.vue'
import { mount } from './pages'

const { frame } = vi.hoisted(() => ({
  frame: () => ({
    __esModule: true,
    default: (_: object, { slots }: { slots: { default?: () => unknown } }) => slots.default?.(),
  }),
}))
vi.mock('../src/phone/Frame.vue', frame)
vi.mock('../src/ui/Listing.vue', frame)
vi.mock('../src/case/steering/DepartmentTools.vue', frame)
vi.mock('../src/outbox/outbox', async importOriginal => {
  const { ref } = await import('vue')
  const result = (id: string, state: string) => ({
    ...{ key: id, kind: 'complete', state, title: '结果', keptAt: Date.now(), attachments: [], body: {} },
    path: `/department/orders/${id}/completion`,
  })
  return {
    ...(await importOriginal<object>()),
    connection: ref('offline'),
    entries: ref([result('lamp', 'waiting'), result('drain', 'refused')]),
  }
})
vi.mock('../src/api/listQuery', async original => {
  const { ref } = await import('vue')
  const items = ['lamp', 'drain', 'bench'].map(id => ({ order_id: id, state: 'signed', excerpt: id }))
  const recalled = [
    { order_id: 'own', state: 'recalled', excerpt: 'own', ending: { continues_under: 'incident' } },
    { order_id: 'other', state: 'recalled', excerpt: 'other', ending: {} },
  ]
  const data = ref({ items: [...items, ...recalled] })
  return { ...(await original<object>()), useListQuery: () => ({ data, hasMore: () => false }) }
})

test('an order whose result waits to be sent is not listed as work to do', () => {
  const page = document.createElement('div')
  mount(page, Orders)
  const listed = [...page.querySelectorAll('a[href^="/orders/"]')].map(each => each.getAttribute('href'))
  expect(listed).toEqual(['/orders/drain', '/orders/bench', '/orders/own', '/orders/other'])
})

test("the lead's order that has joined its incident is not called recalled", () => {
  const page = document.createElement('div')
  mount(page, Orders)
  const row = (id: string) => page.querySelector(`a[href="/orders/${id}"]`)!.textContent
  expect(row('own')).toContain('随事件继续处置')
  expect(row('other')).toContain('已收回')
})
