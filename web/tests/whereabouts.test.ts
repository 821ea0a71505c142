import { expect, test } from 'vitest'
import { describeLocation } from '../src/desk/outlines/whereabouts'

test.each([
  [113.3, 37.87, '太原以东约70公里'],
  [104.1, 30.6, '成都一带'],
  [115.98, 39.49, '北京西南约60公里'],
  [113.2, 23.7, '广州以北约60公里'],
])('a position is told by the nearest well-known city: %d, %d', (longitude, latitude, said) => {
  expect(describeLocation(longitude, latitude)).toBe(said)
})
