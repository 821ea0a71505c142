import { expect, onTestFinished, test, vi } from 'vitest'
import { h, type Component, type SetupContext } from 'vue'
import type { OrderView } from '../src/api/types'
import ApprovalRequest from '../src/desk/approvals/ApprovalRequest.vue'
import Problems from '../src/desk/cockpit/recurring/Problems.vue'
import Recurring from '../src/desk/cockpit/recurring/Recurring.vue'
import Reports from '../src/desk/community/report/Reports.vue'
import { wideScreen } from '../src/router/router'
import { account } from '../src/session/session'
import { enter } from './controls'
import { mount } from './pages'
import { fakeServer, json, refusal } from './server'
import { waitFor } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: object, { slots }: SetupContext) => h('div', slots.default!()),
}))

const PLACES = ['c1', 'c2', 'c3'].map(code => ({ code, name_zh: code, valid_from: '2012-01-01', valid_to: null }))
const ANSWERS: Record<string, object> = {
  '/reference/places': { items: PLACES },
  '/reference/departments': { items: [] },
  '/community-reports': { items: [] },
  '/communities/c1/report-draft': { title: {}, first_day: '2012-07-01', last_day: '2012-09-30', sections: [] },
  '/figures/overview': { communities: [1, 38, 6].map((open, index) => ({ group: `c${index + 1}`, open })) },
  '/hot-places': {
    estates: ['翠柳新城', '白鹭花园'].map((name, index) => ({ code: `e${index + 1}`, name, cases: 2, open: 1 })),
    villages: [],
  },
  '/hot-places/cases': { items: [{ case_id: 'k', excerpt: '暖气不热', reported_at: '2012-07-01T08:00:00Z' }] },
  '/recurring-problems/p': {
    summary: { place: '南门', excerpt: '', case_ids: ['k'] },
    cases: [{ case_id: 'k', excerpt: '积水', reported_at: '2012-07-01T08:00:00Z' }],
    decisions: [],
    at: '2012-07-02T08:00:00Z',
  },
  '/recurring-problems': { items: [{ problem_id: 'p', place: '南门', excerpt: '', case_ids: [1, 2, 3], recent: 2 }] },
}

function show(component: Component, props = {}) {
  account.value = { roles: ['inspector'] } as typeof account.value
  onTestFinished(() => void (account.value = null))
  const { received } = fakeServer(({ path }) => {
    const answer = ANSWERS[path.split('?')[0]!]
    return answer ? json(answer) : refusal(404, 'not_found')
  })
  const page = document.createElement('div')
  mount(page, component, props)
  return { page, paths: () => received.map(({ path }) => path) }
}

test('district staff begin in the busiest community, and then in the one that they chose last', async () => {
  const first = show(Reports).page.querySelector('select')!
  await waitFor(() => expect(first.value).toBe('c2'))
  await enter(first, 'c3')
  const second = show(Reports).page.querySelector('select')!
  await waitFor(() => expect(second.value).toBe('c3'))
})

test('a to-do opens the draft that corrects its period', async () => {
  location.hash = '2012-3'
  onTestFinished(() => void (location.hash = ''))
  const { page } = show(Reports)
  account.value = { roles: ['committee'], community: 'c1' } as typeof account.value
  await waitFor(() => expect(page.textContent).toContain('公示更正版'))
  expect(page.querySelector('select')!.selectedOptions[0]!.textContent).toContain('2012年第3季度')
})

test('the first recurring problem opens beside the list', async () => {
  vi.spyOn(wideScreen, 'matches', 'get').mockReturnValue(true)
  const { page, paths } = show(Problems)
  await waitFor(() => expect(paths()).toContain('/recurring-problems/p'))
  await waitFor(() => expect(page.querySelector('a[href="/cases/k"]')).not.toBeNull())
})

test('a department is not blamed for an order that it cannot read yet', () => {
  const order = { state: 'offered', department: 'ZJJ', allowed: [] } as unknown as OrderView
  const heading = (lacksRedaction: boolean) =>
    show(ApprovalRequest, { order, earlierReturns: [], lacksRedaction }).page.querySelector('h3')!.textContent
  expect(heading(false)).toContain('没有按时签收')
  expect(heading(true)).toMatch(/^等区指导中心写转办稿/)
})

test('a hot place opens its cases of the period in the address', async () => {
  location.hash = 'places/lastMonth/e2'
  onTestFinished(() => void (location.hash = ''))
  const { page, paths } = show(Recurring)
  await waitFor(() => expect(page.querySelector('a[href="/cases/k"]')?.textContent).toContain('暖气不热'))
  expect([...page.querySelectorAll('h2')].pop()!.textContent).toBe('白鹭花园')
  expect(paths().pop()).toMatch(/^\/hot-places\/cases\?place=e2&since=[\d-]+-01&until=[\d-]+-01/)
})
