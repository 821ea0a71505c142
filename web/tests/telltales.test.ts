import { expect, test } from 'vitest'
import { findIdentifyingClauses } from '../src/steps/privacyWarning'

const report = { text: '我叫邵文竹，我住5单元502。楼下302开麻将馆，每晚收1000元。' }

test.each([
  ['请找邵文竹了解情况，并到302核查', ['请找邵文竹了解情况']],
  ['噪声影响502，请核查', ['噪声影响502']],
  ['302涉嫌赌博，每晚收1000元', []],
])('a version warns of the reporter’s own name and flat: %s', (version, found) => {
  expect(findIdentifyingClauses(version, report)).toEqual(found)
})
