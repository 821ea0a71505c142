import { expect, test } from 'vitest'
import { extendAddress } from '../src/case/handling/address'

test.each([
  ['', '具体位置：5号楼', '5号楼'],
  ['5号楼', '2单元\n门口', '5号楼 2单元 门口'],
  ['5号楼', '5号楼2单元', '5号楼2单元'],
  ['5号楼 2单元', '2单元', '5号楼 2单元'],
])('the address “%s” takes in the answer “%s” once', (address, answer, whole) =>
  expect(extendAddress(address, answer)).toBe(whole),
)
