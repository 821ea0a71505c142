import { expect, test, vi } from 'vitest'
import WatchCard from '../src/care/WatchCard.vue'
import CallInDanger from '../src/case/centre/CallInDanger.vue'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor, waitUntil } from './waiting'

const user = vi.hoisted(() => ({ role: '' }))
vi.mock('../src/session/session', async original => ({
  ...(await original<object>()),
  hasRole: (role: string) => role === user.role,
}))

const agreement = {
  commitment_id: 'w1',
  state: 'missed',
  address: { zh: '401', en: '401' },
  expected_at: '2026-03-02T10:00:00Z',
}
const contacts = [
  { role: 'person', name: '王桂兰', phone: null },
  { role: 'neighbour', name: '李明', phone: '12000000000' },
]

test.each([
  ['grid_worker', WatchCard, { agreement }],
  ['department', WatchCard, { agreement, caseId: 'c1' }],
  ['dispatcher', CallInDanger, { of: 'c1', anonymous: true }],
])('a %s who answers the alarm of a watch has people to ring', async (role, component, props) => {
  user.role = role
  let items: object[] = [agreement]
  fakeServer(() => json({ items }))
  const page = document.createElement('div')
  mount(page, component, props)
  await waitUntil(() => page.querySelector('.contacts button'))
  items = contacts
  page.querySelector<HTMLElement>('.contacts button')!.click()
  await waitFor(() => expect(page.textContent).toMatch(/本人 王桂兰没有登记电话.*邻居 李明/s))
  expect(page.querySelector('a[href="tel:12000000000"]')).not.toBeNull()
})

test.each([
  ['grid_worker', 'open'],
  ['resident', 'missed'],
])('a %s is offered no numbers of a watch that is %s', (role, state) => {
  user.role = role
  const page = document.createElement('div')
  mount(page, WatchCard, { agreement: { ...agreement, state } })
  expect(page.querySelector('.contacts')).toBeNull()
})
