// The public site is held to the same mainRates.json in tests/component/gateway/test_site.py.
import { expect, onTestFinished, test } from 'vitest'
import type { Component } from 'vue'
import Cockpit from '../src/desk/cockpit/Cockpit.vue'
import Wall from '../src/desk/cockpit/Wall.vue'
import Report from '../src/desk/report/Report.vue'
import { account } from '../src/session/session'
import { within } from './controls'
import RATES from './mainRates.json'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

const at = new Date().toISOString()
const work = (group: string, reported: number, closed: number, open: number, late: number) => ({
  group,
  reported,
  closed,
  open,
  late,
  today: 0,
})
const communities = [work('c01', 3000, 2900, 30, 5), work('c02', 210, 117, 11, 2)]
const departments = [work('CGJ', 3100, 3000, 25, 4)]
const steps = [6, 5, 20, 10, 0, 0].map((cases, index) => ({
  step: index + 1,
  cases,
  late: index === 2 ? 7 : 0,
  today: 0,
}))
const today = { since: at.slice(0, 10), reported: 3 }
const overview = { at, steps, communities, departments, grids: [], days: [today], months: [], moved: [], dangers: [] }
const reviewed = (scope: string, group: string, reported: number) => ({ scope, group, reported })
const groups = [
  { ...reviewed('district', '*', 3200), ...Object.fromEntries(RATES.map(each => [each.figure, each])) },
  reviewed('community', 'c01', 2990),
  reviewed('community', 'c02', 207),
  reviewed('department', 'CGJ', 3090),
  reviewed('category', '0202', 3194),
  reviewed('category', '-', 6),
]

function show(component: Component, onlyLastYear: object[] = []) {
  account.value = { roles: ['inspector'] } as typeof account.value
  onTestFinished(() => void (account.value = null))
  fakeServer(({ path }) => {
    const { pathname, searchParams } = new URL(path, 'http://cell')
    const days = { since: searchParams.get('since'), until: searchParams.get('until'), at }
    const isLastYear = Date.now() - Date.parse(days.since!) > 300 * 86_400_000
    const answers: Record<string, object> = {
      '/figures': { ...days, since: days.since ?? '2026-01-01', groups: [{ group: '*', figures: RATES }] },
      '/figures/overview': overview,
      '/figures/workload': { ...days, communities, departments },
      '/figures/review': { ...days, groups: isLastYear ? [...groups, ...onlyLastYear] : groups },
      '/reference/outlines': { features: [] },
    }
    return json(answers[pathname] ?? { items: [] })
  })
  const page = document.createElement('div')
  mount(page, component, {})
  return page
}

const textOf = (element: Element) => element.textContent!.replace(/\s/g, '')

test.each([
  ['cockpit', Cockpit, '[data-figure]'],
  ['wall', Wall, '[data-figure]'],
  ['report', Report, '.report-numbers > div'],
])('the %s gives each figure its one name, value and counts', async (_name, component, selector) => {
  const page = show(component)
  const tiles = () => [...page.querySelectorAll(selector)].map(textOf)
  for (const [name, ...numbers] of [...RATES.map(({ reads }) => reads), ['期间结案', '3,017']])
    await waitFor(() => expect(tiles()).toContainEqual(expect.stringMatching(`^${name}.*${numbers.join('.*')}`)))
  await waitFor(() => expect(tiles().find(tile => tile.startsWith('满意率'))).toContain('上期'))
  expect(tiles()[3]).toMatch(/^网格员上报办结率(?!.*上期)/)
  for (const count of [/收到上报3,210/, /在办41/, /超期7/]) await waitFor(() => expect(textOf(page)).toMatch(count))
})

test('every column of the report adds up to its last row', async () => {
  const page = show(Report, [reviewed('department', 'ZJJ', 50)])
  await waitFor(() => expect(page.querySelectorAll('.report-total')).toHaveLength(5))
  await waitFor(() => expect(page.querySelector('.tables')!.textContent).not.toContain('—'))
  for (const total of page.querySelectorAll('.report-total')) {
    const rows = [...total.parentElement!.children].map(row =>
      [...row.querySelectorAll('td')].flatMap(cell => textOf(cell).split('/').map(Number)),
    )
    const last = rows.pop()!
    expect(last.map((_, column) => rows.reduce((sum, row) => sum + row[column]!, 0))).toEqual(last)
  }
  expect(page.textContent).toContain('含并案和撤销的10件')
})

test('the report goes back by a week', async () => {
  history.replaceState(null, '', '#unit=week&since=2026-03-09&until=2026-03-16')
  const page = show(Report)
  await waitFor(() => expect(page.textContent).toContain('3月9日至'))
  await within(page).press('上一周')
  await waitFor(() => expect(page.textContent).toContain('3月2日至'))
  await waitFor(() => expect(page.textContent).toContain('1月1日至3月8日'))
})
