import { expect, test } from 'vitest'
import { periodContaining, adjacentPeriod, comparisonRanges, parsePeriod } from '../src/desk/report/period'

test.each([
  '',
  'unit=days&since=2026-13-01&until=2026-14-01',
  'unit=month&since=2027-02-01&until=2027-03-01',
  'unit=x',
])('an address with “%s” opens last month', fragment =>
  expect(parsePeriod(`#${fragment}`, '2027-01-09')).toEqual({
    unit: 'month',
    since: '2026-12-01',
    until: '2027-01-01',
  }),
)

test.each([
  ['week', '2026-12-21', '2026-12-28'],
  ['day', '2026-12-29', '2026-12-30'],
])('an address with only a %s opens the last one that has ended', (unit, since, until) =>
  expect(parsePeriod(`#unit=${unit}`, '2026-12-30')).toEqual({ unit, since, until }),
)

test('a running month ends today and is compared with as many days', () => {
  expect(comparisonRanges(periodContaining('month', '2028-03-10'), '2028-03-10')).toMatchObject({
    whole: { since: '2028-03-01', until: '2028-04-01' },
    shown: { since: '2028-03-01', until: '2028-03-11' },
    before: { since: '2028-02-01', until: '2028-02-11' },
  })
  expect(comparisonRanges(periodContaining('month', '2028-03-30'), '2028-03-30').before.until).toBe('2028-03-01')
})

test('a month or quarter that is over follows a whole one', () => {
  expect(comparisonRanges(periodContaining('month', '2028-02-29'), '2028-06-01').before.until).toBe('2028-02-01')
  expect(adjacentPeriod(periodContaining('quarter', '2027-03-31'), -1)).toMatchObject({
    since: '2026-10-01',
    until: '2027-01-01',
  })
})
