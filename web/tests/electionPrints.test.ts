import { expect, test } from 'vitest'
import type { PlaceView } from '../src/api/types'
import ElectorName from '../src/decisions/electors/ElectorName.vue'
import { nameBesideHome } from '../src/decisions/electors/namesakes'
import PollingPlaces from '../src/decisions/notice/PollingPlaces.vue'
import { groupByBuilding } from '../src/decisions/roll/byBuilding'
import { places } from '../src/session/session'
import { openAs } from './pages'

const textsOf = (page: Element, selector: string) => [...page.querySelectorAll(selector)].map(each => each.textContent)

test('a suffix is set apart from the name, phrase by phrase', () => {
  const name = '王芳（东风1号楼，1970年生）（另选）'
  const { page } = openAs('committee', ElectorName, { name })
  expect(page.textContent).toBe(name)
  expect(textsOf(page, 'small')).toEqual(['（东风1号楼，', '1970年生）', '（另选）'])
})

test.each([
  ['王芳（东风1号楼）', '东风1号楼101', '王芳'],
  ['王芳（东风1号楼101，1970年生，2）', '东风1号楼101', '王芳（1970年生，2）'],
  ['王芳（东风2号楼）', '东风1号楼101', '王芳（东风2号楼）'],
  ['王芳（不在本社区居住）', '', '王芳'],
  ['王芳', '东风1号楼101', '王芳'],
])('a signing list shows %s at “%s” as %s', (name, home, shown) => {
  expect(nameBesideHome(name, home)).toBe(shown)
})

test('a printed roll has a line for each flat under its building, and loses nobody', () => {
  const homes = ['不在本社区居住', '东风1号楼101', '东风1号楼101', '新东风1号楼101']
  const roll = homes.map((name, index) => ({ id: '', name, electors: '甲乙丙丁'[index]! }))
  expect(groupByBuilding(roll, ['东风1号楼', '新东风1号楼'])).toEqual([
    { building: '东风1号楼', count: 2, electorsByFlat: new Map([['101', ['乙', '丙']]]) },
    { building: '新东风1号楼', count: 1, electorsByFlat: new Map([['101', ['丁']]]) },
    { building: '', count: 1, electorsByFlat: new Map([['不在本社区居住', ['甲']]]) },
  ])
})

test('a notice names the buildings of each polling place, and the remaining ones for the first', () => {
  const place = (tier: string, parent: string) => (code: string) =>
    ({ tier, parent, code, name_zh: code, valid_from: '2020-01-01', valid_to: null }) as PlaceView
  places.value = [
    ...['g1', 'g2'].map(place('grid', 'c02')),
    ...[10, 1, 2, 3, 4].map(number => `东风${number}号楼`).map(place('building', 'g1')),
    ...['西苑1号楼', '西苑2号楼', '平房'].map(place('building', 'g2')),
    place('building', 'elsewhere')('南苑1号楼'),
  ]
  const boxes = [[], ['g2', '东风4号楼']].map((codes, number) => ({ number, places: codes }))
  const { page } = openAs('committee', PollingPlaces, { vote: { place: 'c02' }, boxes })
  expect(textsOf(page, 'td + td')).toEqual(['东风1–3、10号楼；以及未列入其他票箱的人', '东风4号楼；平房；西苑1–2号楼'])
})
