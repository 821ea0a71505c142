import { expect, test } from 'vitest'
import { now } from '../src/time/clock'
import { since } from '../src/time/format'

test.each([
  [-90_000, '1分钟前'],
  [-20_000, '刚刚'],
  [40_000, '现在'],
])('%i ms from now reads %s', (apart, text) => expect(since(now() + apart)).toBe(text))
