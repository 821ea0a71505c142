import { expect, test } from 'vitest'
import { nextTick, type Component } from 'vue'
import type { PlaceView } from '../src/api/types'
import DeathForm from '../src/desk/people/DeathForm.vue'
import HouseholdChangeForm from '../src/desk/people/HouseholdChangeForm.vue'
import { places } from '../src/session/session'
import { mount } from './pages'
import { fakeServer, json, refusal } from './server'
import { waitFor, waitUntil } from './waiting'

const place = (code: string, tier: string, parent: string | null) =>
  ({ code, tier, parent, name_zh: code, name_en: code, valid_from: '2012-01-01', valid_to: null }) as PlaceView
const RESIDENTS = ['赵大山', '钱桂花'].map((name, index) => ({ person_id: `p${index}`, name, age: 70 }))
const LISTS: Record<string, object[]> = {
  '/round/residents/search': RESIDENTS,
  '/reference/places?tier=community&ended=true': [place('c2', 'community', null)],
  '/reference/places?parent=b2': [place('b2-d1', 'doorway', 'b2')],
  '/reference/places?parent=b2-d1': [place('b2-d1-h1', 'household', 'b2-d1')],
}

function open(component: Component, props: Record<string, unknown>) {
  const server = fakeServer(({ path }) => json({ items: LISTS[path] ?? [] }))
  const page = document.body.appendChild(document.createElement('div'))
  mount(page, component, props)
  async function set(selector: string, value?: string) {
    await waitUntil(() => !!page.querySelector(selector))
    const found = page.querySelector<HTMLInputElement>(selector)!
    const control = found.closest('select') ?? found
    if (value === undefined && control === found) found.click()
    else {
      control.value = value ?? found.value
      control.dispatchEvent(new Event(control === found ? 'input' : 'change'))
    }
    await nextTick()
  }
  const submit = () => page.querySelector('form')!.dispatchEvent(new Event('submit'))
  const sent = () => server.received.filter(({ key }) => key).filter(({ path }) => !(path in LISTS))
  return { page, server, set, submit, bodies: () => sent().map(({ body }) => body) }
}

test('a family moves to a flat in another community, and one member stays', async () => {
  places.value = [place('g2', 'grid', 'c2'), place('b2', 'building', 'g2')]
  const { set, submit, bodies } = open(HouseholdChangeForm, { household: 'h', kind: 'household_move' })
  await set('input[value=p1]')
  await set('input[value=true]')
  for (const code of ['c2', 'b2', 'b2-d1', 'b2-d1-h1']) await set(`option[value=${code}]`)
  submit()
  await waitFor(() =>
    expect(bodies()).toMatchObject([{ confirm: true, details: { members: ['p0'], destination: 'b2-d1-h1' } }]),
  )
})

test('a sale says whether the occupants leave, and a buyer who lives there stays', async () => {
  const { page, set, submit, bodies } = open(HouseholdChangeForm, { household: 'h', kind: 'sale' })
  await set('fieldset input', '钱桂花')
  await set('input[value=true]')
  await waitUntil(() => !!page.querySelector('input[value=p1]'))
  expect(['p0', 'p1'].map(id => page.querySelector<HTMLInputElement>(`input[value=${id}]`)!.checked)).toEqual([
    true,
    false,
  ])
  submit()
  await waitFor(() =>
    expect(bodies()).toMatchObject([{ details: { occupants_leave: true, owners: [{ name: '钱桂花' }] } }]),
  )
})

test('undoing the death of a head who has been replaced asks for their relation', async () => {
  const { page, server, set, submit, bodies } = open(DeathForm, { person: { person_id: 'p', died_on: '2026-01-01' } })
  server.handler = ({ body }) => ('relation' in (body as object) ? json({}) : refusal(409, 'household_has_head'))
  await set('input', '登记错了人了')
  submit()
  await set('option[value=spouse]')
  await waitUntil(() => page.querySelector('form')!.getAttribute('aria-busy') === 'false')
  submit()
  await waitFor(() => expect(bodies()[1]).toMatchObject({ remove: ['died_on'], relation: 'spouse' }))
})
