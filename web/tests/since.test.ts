import { expect, test } from 'vitest'
import { now } from '../src/api/time'
import { since } from '../src/words/time'

test.each([
  [-90_000, '1分钟前'],
  [-20_000, '刚刚'],
  [40_000, '现在'],
])('%i ms from now reads %s', (apart, text) => expect(since(now() + apart)).toBe(text))
