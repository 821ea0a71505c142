import { expect, test } from 'vitest'
import { labelVisibility } from '../src/desk/cockpit/labels'

const box = (left: number, top = 0) => ({ left, right: left + 10, top, bottom: top + 10 })

test('a label gives way to a fixed or earlier one, but not to one that is hidden itself', () => {
  expect(labelVisibility([box(0), box(6), box(12), box(0, 10), box(30)], [box(35)])).toEqual([
    true,
    false,
    true,
    true,
    false,
  ])
})
