import { expect, test } from 'vitest'
import { describeProgress } from '../src/desk/calls/progress'

test.each([
  ['2012-01-01T00:00:00Z', true],
  ['2112-01-01T00:00:00Z', false],
  [null, false],
])('a caller hears whether a case that is due %s is overdue', (due_at, isLate) => {
  expect(describeProgress({ state: 'in_progress', lead: null, due_at }, {}).includes('超期')).toBe(isLate)
})
