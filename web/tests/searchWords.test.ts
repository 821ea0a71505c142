import { expect, test, vi } from 'vitest'
import DeskOrders from '../src/desk/orders/Orders.vue'
import Cases from '../src/pages/Cases.vue'
import PhoneOrders from '../src/phone/Orders.vue'
import { typeInto } from './controls'
import { openAs } from './pages'
import { waitUntil } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: unknown, { slots }: { slots: { default(): unknown } }) => slots.default(),
}))
vi.mock('../src/phone/Frame.vue', () => import('../src/desk/Frame.vue'))

test.each([
  { list: 'cases', role: 'clerk', component: Cases, path: '/cases/search' },
  { list: 'orders on a phone', role: 'department', component: PhoneOrders, path: '/department/orders/search' },
  { list: 'orders at a desk', role: 'department', component: DeskOrders, path: '/department/orders/search' },
])('the words of a search of $list are in no URL', async ({ role, component, path }) => {
  const { page, received, sends } = openAs(role, component)
  const field = await waitUntil(() => page.querySelector<HTMLInputElement>('[type=search]'))
  await typeInto(field, 'wangxiuying')
  await sends(path, { q: field.value })
  expect(received.map(each => each.path).join() + location.href).not.toContain(field.value)
})
