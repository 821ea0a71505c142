import { expect, test, vi } from 'vitest'
import { now } from '../src/time/clock'
import { formatRelative } from '../src/time/format'

test.each([
  [-90_000, '1分钟前'],
  [-20_000, '刚刚'],
  [40_000, '现在'],
])('%i ms from now reads %s', (apart, text) => expect(formatRelative(now() + apart)).toBe(text))

test.each([
  ['2026-12-31T20:00+08:00', '前天'],
  ['2027-01-01T00:10+08:00', '昨天'],
  ['2027-01-03T23:50+08:00', '明天'],
  ['2027-01-04T07:00+08:00', '后天'],
])('on the morning of 2 January, %s reads %s', (at, text) => {
  vi.spyOn(Date, 'now').mockReturnValue(Date.parse('2027-01-02T09:00+08:00'))
  expect(formatRelative(Date.parse(at))).toBe(text)
})
