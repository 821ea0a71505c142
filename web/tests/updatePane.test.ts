import { expect, test } from 'vitest'
import { nextTick } from 'vue'
import UpdateReview from '../src/desk/updates/UpdateReview.vue'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor, waitUntil } from './waiting'

const AT = '2026-03-02T01:00:00Z'
const pressY = (repeat = false) =>
  document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'y', repeat, bubbles: true }))

function openPane(changes = {}) {
  const server = fakeServer(() => json({ items: [], state: 'confirmed' }))
  const details = { kind: 'move_in', household: 'h', on: '2026-03-01', name: '周晓峰', birthday: '1998-05-12' }
  const update = { update_id: 'u', state: 'waiting', details, submitted_at: AT, due_at: AT, matches: [], ...changes }
  const page = document.createElement('div')
  mount(page, UpdateReview, { update })
  const sent = () => server.received.filter(({ path }) => path.endsWith('/confirmation')).map(({ body }) => body)
  return { page, sent, button: page.querySelector<HTMLButtonElement>('.main')! }
}

test('neither a held key nor an early one confirms an update', async () => {
  const { sent, button } = openPane()
  pressY()
  await nextTick()
  await waitUntil(() => !button.disabled)
  pressY(true)
  await nextTick()
  expect([sent(), button.disabled]).toEqual([[], false])
  pressY()
  await waitFor(() => expect(sent()).toHaveLength(1))
})

test.each([
  [0, { same_as: 'p' }],
  [1, { is_another_person: true }],
])('answer %i about a namesake is sent as %j', async (index, body) => {
  const matches = [{ person_id: 'p', address: null, has_left: true, phone: '199****0077' }]
  const { page, sent, button } = openPane({ matches, needs_choice: true })
  expect(page.textContent).toContain('已迁出 · 199****0077')
  page.querySelectorAll('input')[index]!.dispatchEvent(new Event('change'))
  await waitUntil(() => !button.disabled)
  button.click()
  await waitFor(() => expect(sent()).toEqual([body]))
})

test.each([
  [true, '区内搬家'],
  [false, '迁出'],
])('a move that stays in the district (%s) is called %s', (stays_in_district, title) => {
  const { page } = openPane({ details: { kind: 'move_out', household: 'h', on: '2026-03-01', stays_in_district } })
  expect(page.querySelector('h2')!.textContent).toBe(title)
})

test('the sale of an empty flat does not say that its occupants stay', () => {
  const { page } = openPane({ details: { kind: 'sale', household: 'h', on: '2026-03-01', occupants_leave: false } })
  expect(page.textContent).toContain('房屋出售')
  expect(page.textContent).not.toContain('继续住')
})
