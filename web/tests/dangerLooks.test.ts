import { expect, test, vi } from 'vitest'
import { type Component, nextTick } from 'vue'
import { refreshAll } from '../src/api/query'
import type { LiveDanger } from '../src/api/types'
import DangerAlarm from '../src/case/alarms/DangerAlarm.vue'
import PendingDangers from '../src/danger/PendingDangers.vue'
import { describeDanger } from '../src/desk/cockpit/concerns'
import Concerns from '../src/desk/cockpit/Concerns.vue'
import IncidentRows from '../src/desk/incidents/CaseRows.vue'
import OwnRows from '../src/phone/CaseRows.vue'
import PhoneRows from '../src/phone/StaffCaseRows.vue'
import LockedDangers from '../src/signin/lock/LockedDangers.vue'
import { highestCertainty } from '../src/ui/danger/certainty'
import { within } from './controls'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/case/centre/CallInDanger.vue', () => ({ __esModule: true, default: () => null }))
vi.mock('../src/signin/lock/alarm', () => ({ useAlarm: () => false }))

const AT = '2026-03-02T01:00:00Z'
const danger = (id: string, certain: boolean) => ({
  case_id: id,
  order_id: id,
  text: id,
  excerpt: id,
  danger: true,
  certain,
  state: 'reported',
  step: 1,
  version: 1,
  reported_at: AT,
  since: AT,
})
const [SHOCK, LEAK] = [danger('触电', true), danger('翻水', false)]

function showWith(items: object[], component: Component, props: Record<string, unknown> = {}) {
  const { received } = fakeServer(() => json({ items }))
  const page = document.createElement('div')
  const unmount = mount(page, component, props)
  return {
    page,
    received,
    unmount,
    asked: () => page.querySelector('[data-danger]')?.getAttribute('data-danger'),
    looks: () => [...page.querySelectorAll<HTMLElement>('[data-certainty]')].map(each => each.dataset.certainty),
  }
}

test.each<[string, Component, (items: object[]) => Record<string, unknown>]>([
  ['the alarm', DangerAlarm, () => ({})],
  ["the dispatcher's banner", PendingDangers, () => ({})],
  ['a locked desk', LockedDangers, items => ({ count: items.length, certainty: highestCertainty(items) })],
  ['the cockpit', Concerns, dangers => ({ concerns: (dangers as LiveDanger[]).map(describeDanger) })],
  ["an incident's page", IncidentRows, cases => ({ cases })],
  ["a reporter's list", OwnRows, items => ({ page: { items } })],
  ["a phone's list", PhoneRows, items => ({ page: { items } })],
])('%s draws a possible danger unlike a certain one', async (_name, component, propsOf) => {
  const possible = showWith([LEAK], component, propsOf([LEAK]))
  await waitFor(() => expect(new Set(possible.looks())).toEqual(new Set(['possible'])))
  expect(possible.page.textContent).toContain('待核实')
  possible.unmount()
  const both = showWith([SHOCK, LEAK], component, propsOf([SHOCK, LEAK]))
  refreshAll()
  await waitFor(() => expect(both.looks()[0]).toBe('certain'))
})

test('the alarm does not open on a selected leak while an electrocution waits, but shows it on request', async () => {
  const { page, asked } = showWith([SHOCK, LEAK], DangerAlarm, { selectedIds: ['翻水'] })
  expect(await waitUntil(asked)).toBe('触电')
  page.querySelector<HTMLElement>('.other-dangers button')!.click()
  await nextTick()
  expect(asked()).toBe('翻水')
})

test('a certain danger takes the place of a possible one, and a press meant for that does not dismiss it', async () => {
  const items = [LEAK]
  const { page, asked, received } = showWith(items, DangerAlarm)
  await waitUntil(asked)
  items.unshift(SHOCK)
  refreshAll()
  await waitFor(() => expect(asked()).toBe('触电'))
  const dismiss = await waitUntil(() => page.querySelector<HTMLElement>('.main + button:not([disabled])'))
  dismiss.click()
  await waitUntil(() => page.querySelector('.which[role=alert]'))
  expect(received.filter(({ method }) => method === 'POST')).toEqual([])
})

test('a rescue is called off only after a question that names its case', async () => {
  const { page, received } = showWith([{ ...SHOCK, number: '101' }, LEAK], DangerAlarm)
  const sent = () => received.filter(({ method }) => method === 'POST').map(({ path }) => path.split('/').pop())
  for (const name of ['确认危险', '按错了']) await within(page).press(name)
  await waitFor(() => expect(page.querySelector('.recall')?.textContent).toContain('101“触电”'))
  expect(sent()).toEqual(['confirmation'])
  await within(page).press('是，撤回救援')
  await waitFor(() => expect(page.textContent).toContain('里点“确认危险”'))
  expect(sent()).toEqual(['confirmation', 'dismissal'])
})
