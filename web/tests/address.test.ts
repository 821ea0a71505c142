import { expect, test } from 'vitest'
import { matchesAddress, matchesBuilding } from '../src/place/address'

const HOMES = ['四矿小区2号楼3单元301', '四矿小区12号楼3单元301', '四矿小区3号楼2单元301', '四矿小区2号楼3单元302']

test.each(['2-3-301', '2 3 301', '2号楼301', '2栋3单元301室', '２－３－３０１', '四矿 2#3-301'])(
  '%s finds one flat',
  typed => expect(HOMES.filter(name => matchesAddress(name, typed))).toEqual([HOMES[0]]),
)

test('the last number may be unfinished, and signs alone find nothing', () => {
  expect(HOMES.filter(name => matchesAddress(name, '2-3-30'))).toEqual([HOMES[0], HOMES[3]])
  expect(HOMES.filter(name => matchesAddress(name, '(.*'))).toEqual([])
})

const PLACES = [
  '翠湖小区3号楼',
  '翠湖小区13号楼',
  '翠湖小区3期20号楼',
  '翠湖社区第一网格',
  '翠湖社区第十一网格',
  '朝阳社区第2网格',
]

test.each([
  ['翠湖小区3栋', '翠湖小区3号楼'],
  ['3幢', '翠湖小区3号楼'],
  ['3#', '翠湖小区3号楼'],
  ['翠湖3#楼', '翠湖小区3号楼'],
  ['翠湖小区三栋', '翠湖小区3号楼'],
  ['十三号楼', '翠湖小区13号楼'],
  ['二十栋', '翠湖小区3期20号楼'],
  ['翠湖社区第1网格', '翠湖社区第一网格'],
  ['翠湖 第一网格', '翠湖社区第一网格'],
  ['翠湖01网格', '翠湖社区第一网格'],
  ['翠湖11号网格', '翠湖社区第十一网格'],
  ['朝阳第二网格', '朝阳社区第2网格'],
])('%s finds only %s', (typed, place) => expect(PLACES.filter(name => matchesAddress(name, typed))).toEqual([place]))

test('a numeral in the name of an estate is no number of a building', () => {
  expect(matchesAddress('四矿一区2号楼3单元301', '4-301')).toBe(false)
  expect(matchesAddress('四矿一区2号楼3单元301', '1-301')).toBe(false)
})

test.each(['一号楼', '四矿1号', '1-1-102', '1 2 301', '四矿1栋2单元', '1号楼2单元301室'])(
  '%s finds one building',
  typed => {
    const buildings = ['四矿小区1号楼', '四矿小区2号楼', '四矿小区11号楼', '四矿第一网格']
    expect(buildings.filter(name => matchesBuilding(name, typed))).toEqual([buildings[0]])
  },
)
