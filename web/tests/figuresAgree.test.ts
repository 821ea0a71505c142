// The public site is held to the same mainRates.json in tests/component/gateway/test_site.py.
import { expect, onTestFinished, test } from 'vitest'
import type { Component } from 'vue'
import Cockpit from '../src/desk/cockpit/Cockpit.vue'
import Wall from '../src/desk/cockpit/wall/Wall.vue'
import Bulletin from '../src/desk/report/Bulletin.vue'
import { account } from '../src/session/session'
import { bulletin, results } from './bulletins'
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

function show(component: Component) {
  account.value = { roles: ['inspector'] } as typeof account.value
  onTestFinished(() => void (account.value = null))
  fakeServer(({ path }) => {
    const { pathname, searchParams } = new URL(path, 'http://cell')
    const days = { since: searchParams.get('since'), until: searchParams.get('until'), at }
    const answers: Record<string, object> = {
      '/figures': { ...days, since: days.since ?? '2026-01-01', groups: [{ group: '*', figures: RATES }] },
      '/figures/overview': overview,
      '/figures/workload': { ...days, communities, departments },
      '/figures/bulletin': bulletin({
        ...days,
        results: results(1, Object.fromEntries(RATES.map(each => [each.figure, each]))),
      }),
      '/reference/outlines': { features: [] },
    }
    return json(answers[pathname] ?? { items: [] })
  })
  const page = document.createElement('div')
  mount(page, component, {})
  return page
}

const textOf = (element: Element) => element.textContent!.replace(/\s/g, '')

test('the cockpit gives each figure its one name, value and counts', async () => {
  const page = show(Cockpit)
  const tiles = () => [...page.querySelectorAll('[data-figure]')].map(textOf)
  for (const [name, ...numbers] of [...RATES.map(({ reads }) => reads), ['期间结案', '3,017']])
    await waitFor(() => expect(tiles()).toContainEqual(expect.stringMatching(`^${name}.*${numbers.join('.*')}`)))
  await waitFor(() => expect(tiles().find(tile => tile.startsWith('满意率'))).toContain('上期'))
  expect(tiles()[3]).toMatch(/^网格员上报办结率(?!.*上期)/)
  for (const count of [/收到上报3,210/, /在办41/, /超期7/]) await waitFor(() => expect(textOf(page)).toMatch(count))
})

test.each(RATES.slice(1))('so does the bulletin for $figure', async ({ reads }) => {
  const page = show(Bulletin)
  const tiles = () => [...page.querySelectorAll('.totals > div')].map(textOf)
  await waitFor(() => expect(tiles()).toContainEqual(expect.stringMatching(reads.join('.*'))))
})

test.each(RATES.slice(1))('and the wall for $figure', async ({ figure, numerator, denominator, reads }) => {
  const page = show(Wall)
  const expected = `${reads[0]}${reads[1]}${numerator}/${denominator}`
  await waitFor(() => expect(textOf(page.querySelector(`[data-figure=${figure}]`)!)).toContain(expected))
})
