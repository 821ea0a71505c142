import { beforeEach, expect, onTestFinished, test } from 'vitest'
import type { Component } from 'vue'
import Places from '../src/desk/cockpit/map/Places.vue'
import PlaceTable from '../src/desk/cockpit/tables/PlaceTable.vue'
import { describeGrowth } from '../src/desk/cockpit/concerns'
import { readNames } from '../src/district/names'
import { account } from '../src/session/session'
import { bulletin, volume } from './bulletins'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

const PLACES = [
  { code: 's', tier: 'street', name_zh: '青石镇', parent: 'd' },
  { code: 'v', tier: 'community', name_zh: '河西村', parent: 's' },
  { code: 'w', tier: 'community', name_zh: '东关社区', parent: 'd' },
]
const OPEN = { unknown: 40, d: 20, s: 10, v: 2, w: 1 }
const communities = Object.entries(OPEN).map(([group, open]) => ({ group, open, reported: open, closed: 0, late: 0 }))

beforeEach(async () => {
  account.value = { roles: ['inspector'] } as typeof account.value
  onTestFinished(() => void (account.value = null))
  fakeServer(({ path }) => {
    const { pathname, searchParams } = new URL(path, 'http://cell')
    const days = { since: searchParams.get('since') ?? '2026-01-01', until: searchParams.get('until') ?? '2026-02-01' }
    const answers: Record<string, object> = {
      '/reference/places': { items: PLACES.filter(({ tier }) => tier === searchParams.get('tier')) },
      '/reference/outlines': { features: [] },
    }
    return json(answers[pathname] ?? { ...days, items: [], groups: [] })
  })
  await readNames(true)
})

function show(component: Component, props: Record<string, unknown> = {}) {
  const page = document.createElement('div')
  mount(page, component, props)
  return page
}

const textsOf = (parent: Element, selector: string) =>
  [...parent.querySelectorAll(selector)].map(each => each.textContent!.replace(/\s/g, ''))

test('what lies above a community is neither drawn nor listed among the busiest, and the list adds up', async () => {
  const page = show(Places, { overview: { steps: [{ cases: 73 }], communities, grids: [] } })
  await waitFor(() => expect(textsOf(page, '.place-tiles .name')).toEqual(['河西村', '东关']))
  expect(textsOf(page, 'th[scope=row]')).toEqual(['河西村', '东关', '地点不明', '全区', '其余1个', '全区合计'])
  expect(textsOf(page, 'td').map(text => Number(/\d+$/.exec(text)![0]))).toEqual([2, 1, 40, 20, 10, 73])
})

test('a table of grids names the wider places, and each opens its cases', () => {
  const page = show(PlaceTable, { tier: 'grid', counts: communities.slice(0, 4) })
  expect(textsOf(page, 'tbody th')).toEqual(['地点不明', '全区', '青石镇（未具体到村）', '河西村（未具体到网格）'])
  expect(page.querySelector('a')!.getAttribute('href')).toContain('grid=unknown')
})

test('only a community is named as a place that has grown', () => {
  const grown = describeGrowth(bulletin({ communities: Object.keys(OPEN).map(code => volume(code, 50, 5)) }))
  expect(grown.map(({ lead }) => lead)).toEqual(['河西村', '东关社区'])
})
