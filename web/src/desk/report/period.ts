/** The periods of a review. Days are `2026-01-31` and have no zone. */
import { toLocalDay, daysBetween, addDays } from '../../time/calendar'

export const UNITS = ['week', 'month', 'quarter', 'days'] as const
export type Unit = (typeof UNITS)[number]

export interface DateRange {
  since: string
  /** Exclusive: the day after the last. */
  until: string
}
export interface Period extends DateRange {
  unit: Unit
}

export const MAX_DAYS = 366
const DAYS_PER_WEEK = 7
const WEEKS_PER_YEAR = 52
const MONTHS_PER_YEAR = 12
const MONTHS_PER_UNIT = { month: 1, quarter: 3 }

const countDays = ({ since, until }: DateRange): number => daysBetween(since, until)
const minDay = (one: string, other: string): string => (one < other ? one : other)

function addMonths(day: string, months: number): string {
  const date = new Date(day)
  return toLocalDay(date.setUTCMonth(date.getUTCMonth() + months))
}

/** Return the week, month or quarter that contains a day. Weeks begin on Monday. */
export function periodContaining(unit: Exclude<Unit, 'days'>, day: string): Period {
  const date = new Date(day)
  if (unit === 'week') {
    const daysSinceMonday = (date.getUTCDay() + 6) % DAYS_PER_WEEK
    const since = addDays(day, -daysSinceMonday)
    return { unit, since, until: addDays(since, DAYS_PER_WEEK) }
  }
  const firstOfMonth = addDays(day, 1 - date.getUTCDate())
  const monthsIntoPeriod = date.getUTCMonth() % MONTHS_PER_UNIT[unit]
  const since = addMonths(firstOfMonth, -monthsIntoPeriod)
  return { unit, since, until: addMonths(since, MONTHS_PER_UNIT[unit]) }
}

export function adjacentPeriod(period: Period, direction: -1 | 1): Period {
  const { unit, since, until } = period
  if (unit !== 'days') return periodContaining(unit, direction < 0 ? addDays(since, -1) : until)
  return {
    unit,
    since: addDays(since, direction * countDays(period)),
    until: addDays(until, direction * countDays(period)),
  }
}

/** Return the same period a year earlier. A week goes back by 52 weeks, so that the weekdays line up. */
function yearEarlier({ unit, since, until }: Period): DateRange {
  if (unit === 'week') return periodContaining(unit, addDays(since, -WEEKS_PER_YEAR * DAYS_PER_WEEK))
  const first = addMonths(since, -MONTHS_PER_YEAR)
  return {
    since: first,
    until: unit === 'days' ? addDays(first, countDays({ since, until })) : periodContaining(unit, first).until,
  }
}

/** Return the ranges to compare. An unfinished period ends today, and the other two are cut to the same length. */
export function comparisonRanges(
  period: Period,
  today: string,
): { shown: DateRange; before: DateRange; lastYear: DateRange } {
  const shown = { since: period.since, until: minDay(period.until, addDays(today, 1)) }
  const truncate = ({ since, until }: DateRange): DateRange => ({
    since,
    until: shown.until < period.until ? minDay(until, addDays(since, countDays(shown))) : until,
  })
  return { shown, before: truncate(adjacentPeriod(period, -1)), lastYear: truncate(yearEarlier(period)) }
}

const isDay = (text: string): boolean => /^2\d{3}-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text))

export const isValidRange = (days: DateRange, today: string): boolean =>
  isDay(days.since) && isDay(days.until) && days.since <= today && countDays(days) > 0 && countDays(days) <= MAX_DAYS

/** Parse a URL fragment. The default is yesterday's week, so that Monday shows the week that has just ended. */
export function parsePeriod(fragment: string, today: string): Period {
  const params = new URLSearchParams(fragment.replace(/^#/, ''))
  const unit = UNITS.find(each => each === params.get('unit'))
  const days = { since: params.get('since') ?? '', until: params.get('until') ?? '' }
  if (!unit || !isValidRange(days, today)) return periodContaining('week', addDays(today, -1))
  return unit === 'days' ? { unit, ...days } : periodContaining(unit, days.since)
}
