import { expect, test } from 'vitest'
import { reactive } from 'vue'
import { toPlanFields } from '../src/desk/organisation/plan'
import PlanUnit from '../src/desk/organisation/PlanUnit.vue'
import WayTable from '../src/desk/report/WayTable.vue'
import { mount, newPage } from './pages'

const places = [
  { code: 'd', tier: 'district', name_zh: '河东区', parent: null },
  { code: 's1', tier: 'street', name_zh: '青石镇', parent: 'd' },
  { code: 's2', tier: 'street', name_zh: '杏坪镇', parent: 'd' },
  { code: 'v', tier: 'community', name_zh: '河西村', parent: 's1' },
]
const options = (tier: string) =>
  places.filter(each => each.tier === tier).map(({ code, name_zh }) => ({ value: code, label: name_zh }))
const choices = (name: string) =>
  [...document.querySelectorAll<HTMLOptionElement>(`select[aria-label="${name}的去向"] option`)].map(each => each.value)

test('a street’s plan offers its heirs, other parents for its communities, and posts for its office’s staff', () => {
  mount(newPage(), PlanUnit, {
    modelValue: reactive(toPlanFields('', '', ['s1'])),
    unit: places[1],
    places,
    staff: [{ account_id: 'a', name: '张三', community: null, grid: null, department: 'QSZ', office_of: ['s1'] }],
    listings: [],
    streets: options('street'),
    communities: options('community'),
    grids: [],
  })
  expect(choices('青石镇')).toEqual(['', 'end s2', 'end v'])
  expect(choices('河西村')).toEqual(['', 'move d', 'move s2'])
  expect(choices('张三')).toEqual(['', 'move v'])
})

test('each time and rate of a way is shown with its counts', () => {
  const way = {
    way: 'street',
    reported: 4,
    signing: { cases: 3, median_s: 5400 },
    answering: { cases: 0, median_s: null },
    on_time: { numerator: 1, denominator: 2 },
    satisfaction: { numerator: 0, denominator: 0 },
  }
  mount(newPage(), WayTable, { ways: [way] })
  const cells = [...document.querySelectorAll('td')].map(each => each.textContent)
  expect(cells).toEqual(['4', '1.5小时（3件）', '—', expect.stringMatching(/^50.*1.*2/), '—'])
})
