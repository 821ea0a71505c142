import { expect, test } from 'vitest'
import { normalizeHours } from '../src/desk/reference/days'

test.each(['09:00-12:00,13:30-17:00', '9：00-12：00，13：30-17：00', '上午9:00至12:00 下午13:30—17:00'])(
  'working hours are read from %s',
  typed => expect(normalizeHours(typed)).toBe('09:00-12:00,13:30-17:00'),
)

test.each(['朝九晚五', '9:00-12:00,13:30', '9:00-12:00,2:00-5:00'])('%s is not guessed at', typed =>
  expect(normalizeHours(typed)).toBe(''),
)
