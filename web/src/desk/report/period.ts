/** The periods of a review. Days are `2026-01-31` and have no zone; `until` is the day after the last. */
import { toLocalDay } from '../../time/calendar'
import { daysBetween } from '../../time/calendar'
import { addDays } from '../../time/calendar'

export const UNITS = ['week', 'month', 'quarter', 'days'] as const
export type Unit = (typeof UNITS)[number]

export interface Days {
  since: string
  until: string
}
export interface Period extends Days {
  unit: Unit
}

export const LONGEST_DAYS = 366
const WEEK_DAYS = 7
const YEAR_WEEKS = 52
const YEAR_MONTHS = 12
const MONTHS = { month: 1, quarter: 3 }

const lengthOf = ({ since, until }: Days): number => daysBetween(since, until)
const earlier = (one: string, other: string): string => (one < other ? one : other)

function plusMonths(day: string, months: number): string {
  const date = new Date(day)
  return toLocalDay(date.setUTCMonth(date.getUTCMonth() + months))
}

/** Return the week, the month or the quarter that has this day. Weeks begin on Monday. */
export function around(unit: Exclude<Unit, 'days'>, day: string): Period {
  const date = new Date(day)
  if (unit === 'week') {
    const since = addDays(day, -((date.getUTCDay() + 6) % WEEK_DAYS))
    return { unit, since, until: addDays(since, WEEK_DAYS) }
  }
  const since = plusMonths(addDays(day, 1 - date.getUTCDate()), -(date.getUTCMonth() % MONTHS[unit]))
  return { unit, since, until: plusMonths(since, MONTHS[unit]) }
}

/** Return the period before, or after. */
export function beside(period: Period, by: -1 | 1): Period {
  const { unit, since, until } = period
  if (unit !== 'days') return around(unit, by < 0 ? addDays(since, -1) : until)
  return { unit, since: addDays(since, by * lengthOf(period)), until: addDays(until, by * lengthOf(period)) }
}

/** A week is compared with a week, so that both have the same weekdays. */
function yearEarlier({ unit, since, until }: Period): Days {
  if (unit === 'week') return around(unit, addDays(since, -YEAR_WEEKS * WEEK_DAYS))
  const first = plusMonths(since, -YEAR_MONTHS)
  return { since: first, until: unit === 'days' ? addDays(first, lengthOf({ since, until })) : around(unit, first).until }
}

/** Return the days to show and those to compare with. A period that is running ends today, and the others as early. */
export function compared(period: Period, today: string): { shown: Days; before: Days; lastYear: Days } {
  const shown = { since: period.since, until: earlier(period.until, addDays(today, 1)) }
  const cut = ({ since, until }: Days): Days => ({
    since,
    until: shown.until < period.until ? earlier(until, addDays(since, lengthOf(shown))) : until,
  })
  return { shown, before: cut(beside(period, -1)), lastYear: cut(yearEarlier(period)) }
}

const isDay = (text: string): boolean => /^2\d{3}-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text))

/** Return whether these days have begun, and are not too many. */
export const isPossible = (days: Days, today: string): boolean =>
  isDay(days.since) && isDay(days.until) && days.since <= today && lengthOf(days) > 0 && lengthOf(days) <= LONGEST_DAYS

/** Return the period of an address. Without one it is yesterday's week, which on a Monday is the one that is over. */
export function periodOf(fragment: string, today: string): Period {
  const given = new URLSearchParams(fragment.replace(/^#/, ''))
  const unit = UNITS.find(each => each === given.get('unit'))
  const days = { since: given.get('since') ?? '', until: given.get('until') ?? '' }
  if (!unit || !isPossible(days, today)) return around('week', addDays(today, -1))
  return unit === 'days' ? { unit, ...days } : around(unit, days.since)
}
