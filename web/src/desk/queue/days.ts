import { inChinese } from '../../words/words'
import { t } from './words'

/** Days have no zone. */
const write = (day: string, how: Intl.DateTimeFormatOptions): string =>
  new Intl.DateTimeFormat(inChinese() ? 'zh-CN' : 'en', { timeZone: 'UTC', ...how }).format(new Date(day))

/** A day as people write it. */
export const dayOf = (day: string): string => write(day, { dateStyle: 'long' })

const YEAR = 4
const MONTH = 7

/** The days from one to another. In Chinese the second does not repeat the year and the month: 2026年12月21日至27日. */
export function daysOf(first: string, last: string): string {
  const isWithin = (length: number): boolean => inChinese() && first.slice(0, length) === last.slice(0, length)
  const rest = isWithin(MONTH)
    ? write(last, { day: 'numeric' })
    : isWithin(YEAR)
      ? write(last, { month: 'long', day: 'numeric' })
      : dayOf(last)
  return t.days(dayOf(first), rest)
}
