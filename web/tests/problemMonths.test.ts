import { expect, test } from 'vitest'
import { countByMonth } from '../src/desk/cockpit/recurring/months'

test('reports are counted by the months of China, up to the present one', () => {
  expect(countByMonth(['2025-12-03T00:00:00Z', '2025-12-31T17:00:00Z'], '2026-02-10T00:00:00Z')).toEqual([
    { month: '2025-12', count: 1 },
    { month: '2026-01', count: 1 },
    { month: '2026-02', count: 0 },
  ])
})
