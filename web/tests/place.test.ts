import { beforeEach, expect, test, vi } from 'vitest'
import type { Account, PlaceView } from '../src/api/types'
import { currentPosition } from '../src/place/geolocation'
import { toRequestFields, sortByProximity, emptyPlace, type Place } from '../src/place/place'
import { account, places } from '../src/session/session'

const at = (metresNorth: number) => ({ longitude_deg: 113.57, latitude_deg: 37.87 + metresNorth / 111_320 })
const BEIJING = { longitude_deg: 116.4, latitude_deg: 39.9 }
const sent = (place: Partial<Place>) => toRequestFields({ ...emptyPlace(), ...place })

beforeEach(() => {
  account.value = { account_id: 'anna', roles: ['resident'] } as Account
  places.value = [
    { code: 'g1', tier: 'grid', parent: 'c', name_zh: '第一网格', ...at(0) },
    { code: 'b5', tier: 'building', parent: 'g1', name_zh: '5号楼', ...at(50) },
    { code: 'g2', tier: 'grid', parent: 'c', name_zh: '第二网格', ...at(500) },
  ] as PlaceView[]
})

test.each([
  ['exact and fresh', 30, 10, true],
  ['only approximate', 3000, 10, false],
  ['an hour old', 30, 3600, false],
])('a position that is %s', async (_name, accuracy, ageS, counts) => {
  const position = { coords: { longitude: 113.57, latitude: 37.87, accuracy }, timestamp: Date.now() - ageS * 1000 }
  vi.stubGlobal('navigator', { geolocation: { getCurrentPosition: (tell: (found: object) => void) => tell(position) } })
  expect(await currentPosition()).toEqual(counts ? at(0) : null)
  expect(await currentPosition({ roughly: true })).toEqual(at(0))
})

test("a chosen building beats the phone's position, unless the phone is at its door", () => {
  const chosen = { grid: 'g1', building: 'b5', address: '5号楼 楼后' }
  expect(sent({ grid: 'b5', address: '楼后', point: BEIJING, locatedAt: 1 })).toEqual({ ...chosen, point: at(50) })
  expect(sent({ grid: 'b5', address: '楼后', point: at(70), locatedAt: 1 })).toEqual({ ...chosen, point: at(70) })
})

test("a chosen grid beats the phone's position in another one", () => {
  expect(sent({ grid: 'g2', point: at(10), locatedAt: 1 })).toEqual({ grid: 'g2' })
})

test('a position alone names no grid, and one outside the district is not sent', () => {
  expect([at(10), BEIJING].map(point => sent({ point, locatedAt: 1 }))).toEqual([{ point: at(10) }, {}])
})

test('a chosen household is sent with its building', () => {
  const home = { code: 'h101', name_zh: '5号楼1单元101', name_en: '' }
  expect(sent({ grid: 'b5', home })).toMatchObject({ building: 'b5', household: 'h101', address: '5号楼1单元101' })
})

test('a worker of several grids who chooses none leaves it to the system', () => {
  account.value = { account_id: 'anna', roles: ['grid_worker'], grid: 'g1' } as Account
  expect(sent({})).toEqual({ grid: 'g1' })
  account.value = { ...account.value, further_grids: ['g2'] }
  expect(sent({})).toEqual({})
})

test('the buildings beside the phone come first, then those of the home', () => {
  const building = (code: string, parent: string, north: number) => ({ code, tier: 'building', parent, ...at(north) })
  const all = [building('far', 'g9', 3000), building('same community', 'g2', 900), building('own', 'g1', 0)]
  const among = [...all, building('beside', 'g9', 2060), building('here', 'g9', 2010)] as PlaceView[]
  places.value = [...places.value, ...among]
  const order = sortByProximity(among, at(2000), 'g1').map(({ code }) => code)
  expect(order).toEqual(['here', 'beside', 'own', 'same community', 'far'])
})
