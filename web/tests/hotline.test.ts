import { expect, test } from 'vitest'
import { nameClock } from '../src/case/city/words'
import { firstDeadline } from '../src/case/cityDeadline'

test('a row goes by the city’s deadline, and names it, unless the district’s limit comes first', () => {
  const city = '2026-03-05T17:00:00+08:00'
  const rows = ['2026-03-05T09:01:00Z', '2026-03-05T08:59:00Z', null].map(due => ({ city_due_at: city, due_at: due }))
  expect(rows.map(each => nameClock(each, firstDeadline(each)!))).toEqual([
    `市12345 ${city}`,
    '2026-03-05T08:59:00Z',
    `市12345 ${city}`,
  ])
})
