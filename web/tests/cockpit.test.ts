import { expect, onTestFinished, test } from 'vitest'
import { defineComponent, h, ref, type Component } from 'vue'
import type { Overview } from '../src/api/types'
import DeskConcerns from '../src/desk/cockpit/DeskConcerns.vue'
import { reloadOnChange } from '../src/desk/cockpit/following'
import { countByHolder } from '../src/desk/cockpit/holders'
import Places from '../src/desk/cockpit/map/Places.vue'
import { rangesOf } from '../src/desk/cockpit/periods'
import { compareRates } from '../src/desk/cockpit/results'
import Results from '../src/desk/cockpit/Results.vue'
import Steps from '../src/desk/cockpit/Steps.vue'
import { account } from '../src/session/session'
import { bulletin, volume } from './bulletins'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { lateTodo, todo } from './todos'
import { waitFor } from './waiting'

const AT = '2026-03-04T01:00:00Z'
const ranges = rangesOf('days7', '2026-03-04')
const count = (group: string, open: number, late = 0) => ({ group, open, late, today: 0 })
const overview = {
  steps: [10, 20, 20, 4, 99, 99].map((cases, index) => ({ step: index + 1, cases, late: index < 3 ? 3 : 0, today: 0 })),
  communities: [36, 6, 4, 3, 2, 2, 1].map((open, index) => count(`c${index}`, open, 1)),
  grids: [count('g1', 18), count('g2', 36, 2)],
  departments: [count('A', 9, 4), count('B', 5, 1)],
  dangers: [{ case_id: 'd', kind: null, community: null, since: AT, certain: true, rescuer: 'GA', signed: true }],
} as Overview
const INCIDENT = { incident_id: 'i', state: 'open', title: '供热管道抢修', places: [], starts_at: AT, lead: 'A' }
const PROBLEM = { problem_id: 'p', place: '王家楼下', grid: 'g1', excerpt: '', case_ids: [1, 2, 3], open: 1, recent: 2 }
const square = (code: string, tier: string, x: number) => ({
  properties: { code, tier },
  geometry: {
    coordinates: [
      [
        [
          [x, 0],
          [x + 1, 0],
          [x + 1, 1],
          [x, 1],
          [x, 0],
        ],
      ],
    ],
  },
})

function show(
  component: Component,
  props: () => object,
  { roles = ['inspector'], features = [] as object[], todos = [] as object[], street = '' } = {},
) {
  account.value = { roles, community: 'c0', street } as typeof account.value
  onTestFinished(() => void (account.value = null))
  const state = { closed: 12 }
  const { received } = fakeServer(({ path }) => {
    const { pathname, searchParams } = new URL(path, 'http://cell')
    const days = { since: searchParams.get('since'), until: searchParams.get('until') }
    const isShown = days.since === ranges.shown.since
    const figures = [{ figure: 'on_time', numerator: isShown ? 19 : 18, denominator: 20 }]
    const answers: Record<string, object> = {
      '/figures': { ...days, groups: [{ group: searchParams.get('scope') === 'district' ? '*' : 'c0', figures }] },
      '/figures/workload': { ...days, communities: [{ reported: 30, closed: isShown ? state.closed : 10 }] },
      '/figures/bulletin': bulletin({ ...days, categories: [volume('heat', 58, 31)] }),
      '/recurring-problems': { items: [PROBLEM] },
      '/reference/outlines': { features },
      '/desks/todos': { items: todos },
    }
    return json(answers[pathname] ?? { items: [INCIDENT] })
  })
  const page = document.createElement('div')
  mount(page, defineComponent({ render: () => h(component, props()) }))
  const texts = (selector: string) => [...page.querySelectorAll(selector)].map(each => each.textContent!.trim())
  const links = () => [...page.querySelectorAll('a')].map(each => each.getAttribute('href')!)
  return { page, state, texts, links, paths: () => received.map(({ path }) => path.split('?')[0]) }
}

test('a result has its counts and its change, and follows a case that has just been closed', async () => {
  const revision = ref('first')
  const { texts, state } = show(Results, () => ({ ranges, revision: revision.value }))
  await waitFor(() =>
    expect(texts('[data-figure=on_time]')[0]).toMatch(/上期90.0%.*95.0%.*升5.0个百分点.*应答复20件，其中按期19件/),
  )
  await waitFor(() => expect(texts('[data-figure=closed]')[0]).toMatch(/12件.*多2件/))
  state.closed += 1
  revision.value = 'second'
  await waitFor(() => expect(texts('[data-figure=closed]')[0]).toMatch(/13件.*多3件/))
})

test('no decline is claimed from few cases, or from cases that have had less time to be closed', () => {
  const share = (numerator: number, denominator: number) => ({ numerator, denominator })
  expect(compareRates('on_time', share(10, 20), share(20, 20)).trend).toBe(-1)
  expect(compareRates('on_time', share(1, 2), share(20, 20)).trend).toBe(0)
  expect(compareRates('completion', share(10, 20), share(20, 20)).trend).toBe(0)
  expect(compareRates('completion', share(20, 20), share(10, 20)).trend).toBe(0)
})

test('concerns come in the order of their urgency, and each leads to where one acts', async () => {
  const { links, page } = show(DeskConcerns, () => ({ overview, ranges, revision: '' }))
  const expected = [/^\/cases\/d$/, /incidents#i$/, /due=late/, /group=heat/, /recurring#p$/]
  await waitFor(() => expect(links()).toEqual(expected.map(each => expect.stringMatching(each))))
  expect(page.textContent).toContain('供热管道抢修')
})

test('those who hold the overdue cases add up to all of them', () => {
  expect(countByHolder(overview, 'late').map(({ cases }) => cases)).toEqual([4, 3, 1, 1])
  expect(countByHolder(overview, 'late', 1).map(({ cases }) => cases)).toEqual([4, 5])
})

test.each([
  ['outlines', [square('c0', 'community', 0), square('g1', 'grid', 0), square('g2', 'grid', 1)]],
  ['tiles', []],
])('every number on a map of %s is open cases, and the list beside it adds up', async (_name, features) => {
  const { page, texts } = show(Places, () => ({ overview }), { features })
  await waitFor(() => expect(texts('.open')[0]).toBe('36'))
  expect(texts('td').map(text => /\d+$/.exec(text)![0])).toEqual(['36', '6', '4', '3', '2', '3', '54'])
  page.querySelectorAll('button')[1]!.click()
  await waitFor(() => expect(texts('.open').sort()).toEqual(['18', '36']))
})

test('a clerk asks for nothing of the district, and her figures lead to her community', async () => {
  const props = () => ({ overview, ranges, revision: '' })
  const both = { render: () => [h(Results, { ranges, revision: '' }), h(DeskConcerns, props())] }
  const { page, paths, links } = show(both, () => ({}), { roles: ['clerk'] })
  await waitFor(() => expect(page.textContent).toMatch(/95.0%.*供热管道抢修/))
  await waitFor(() => expect(new Set(paths())).toEqual(new Set(['/figures', '/incidents', '/desks/todos'])))
  for (const link of links().filter(each => each.startsWith('/desk/cases'))) expect(link).toContain('=c0')
})

test('a street office gets the results of its street, and they lead to its cases', async () => {
  const { page, links } = show(Results, () => ({ ranges, revision: '' }), { roles: ['department'], street: 'c0' })
  await waitFor(() => expect(page.textContent).toMatch(/95.0%/))
  for (const link of links()) expect(link).toContain('scope=street')
})

test('people whom a roll call has not reached in time need the head, after the incident has ended too', async () => {
  const todos = [{ ...lateTodo('ended', 'roll_call', 140), count: 287 }, todo('in-time', 'incident_update')]
  const { page, links } = show(DeskConcerns, () => ({ overview, ranges, revision: '' }), { todos })
  await waitFor(() => expect(page.textContent).toMatch(/287人未联系上.*超期5天/))
  expect(links()).toContain('/desk/incidents#ended')
  expect(links()).not.toContain('/desk/incidents#in-time')
})

test('the number at a step opens its cases', () => {
  const { page } = show(Steps, () => ({ steps: overview.steps }))
  const link = page.querySelector<HTMLAnchorElement>('[data-step="2"] .here a')!
  expect(link.textContent).toContain('20')
  expect(link.getAttribute('href')).toMatch(/^\/desk\/cases.*step=2/)
})

test('figures are read again while changes come without pause, and after the last one', async () => {
  const [revision, read] = [ref(0), [] as number[]]
  reloadOnChange(
    () => revision.value,
    async () => void (read.push(revision.value) < 4 && revision.value++),
    1,
  )
  revision.value++
  await waitFor(() => expect(read).toEqual([1, 2, 3, 4]))
})
