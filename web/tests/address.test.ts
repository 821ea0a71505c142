import { expect, test } from 'vitest'
import { isAddress } from '../src/place/address'

const HOMES = ['四矿小区2号楼3单元301', '四矿小区12号楼3单元301', '四矿小区3号楼2单元301', '四矿小区2号楼3单元302']

test.each(['2-3-301', '2 3 301', '2号楼301', '2栋3单元301室', '２－３－３０１', '四矿 2#3-301'])(
  '%s finds one flat',
  typed => expect(HOMES.filter(name => isAddress(name, typed))).toEqual([HOMES[0]]),
)

test('the last number may be unfinished, and signs alone find nothing', () => {
  expect(HOMES.filter(name => isAddress(name, '2-3-30'))).toEqual([HOMES[0], HOMES[3]])
  expect(HOMES.filter(name => isAddress(name, '(.*'))).toEqual([])
})
