/** The periods of a bulletin. Days are `2026-01-31` and have no zone. */
import { ref, watch } from 'vue'
import { toLocalDay, daysBetween, addDays } from '../../time/calendar'
import { formatAs, formatDateRange, formatFullDate } from '../../time/format'

export const UNITS = ['day', 'week', 'month', 'quarter', 'days'] as const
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
const MONTHS_PER_UNIT = { month: 1, quarter: 3 }

const countDays = ({ since, until }: DateRange): number => daysBetween(since, until)
const minDay = (one: string, other: string): string => (one < other ? one : other)

function addMonths(day: string, months: number): string {
  const date = new Date(day)
  return toLocalDay(date.setUTCMonth(date.getUTCMonth() + months))
}

/** Return the day, week, month or quarter that contains a day. Weeks begin on Monday. */
export function periodContaining(unit: Exclude<Unit, 'days'>, day: string): Period {
  if (unit === 'day') return { unit, since: day, until: addDays(day, 1) }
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

/** Return the ranges to compare. An unfinished period ends today, and the one before is cut to the same length. */
export function comparisonRanges(
  period: Period,
  today: string,
): { whole: DateRange; shown: DateRange; before: DateRange } {
  const shown = { since: period.since, until: minDay(period.until, addDays(today, 1)) }
  const truncate = ({ since, until }: DateRange): DateRange => ({
    since,
    until: shown.until < period.until ? minDay(until, addDays(since, countDays(shown))) : until,
  })
  return { whole: period, shown, before: truncate(adjacentPeriod(period, -1)) }
}

const isDay = (text: string): boolean => /^2\d{3}-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text))

export const isValidRange = (days: DateRange, today: string): boolean =>
  isDay(days.since) && isDay(days.until) && days.since <= today && countDays(days) > 0 && countDays(days) <= MAX_DAYS

/** Return the latest day, week, month or quarter that has ended. */
export const lastEnded = (unit: Exclude<Unit, 'days'>, today: string): Period =>
  adjacentPeriod(periodContaining(unit, today), -1)

/** Parse a URL fragment. Without days it means the unit's last period, and without a unit last month. */
export function parsePeriod(fragment: string, today: string): Period {
  const params = new URLSearchParams(fragment.replace(/^#/, ''))
  const unit = UNITS.find(each => each === params.get('unit')) ?? 'month'
  const days = { since: params.get('since') ?? '', until: params.get('until') ?? '' }
  if (!isValidRange(days, today)) return lastEnded(unit === 'days' ? 'month' : unit, today)
  return unit === 'days' ? { unit, ...days } : periodContaining(unit, days.since)
}

/** The chosen period, kept in the address so that Back returns to it from a list of cases. */
export function useChosenPeriod(today: string) {
  const period = ref(parsePeriod(location.hash, today))
  watch(period, chosen => history.replaceState(history.state, '', `#${new URLSearchParams({ ...chosen })}`))
  return period
}

export function formatPeriod({ since, until }: DateRange): string {
  const month = periodContaining('month', since)
  if (month.since === since && month.until === until) return formatAs(since, { year: 'numeric', month: 'long' })
  return addDays(since, 1) === until ? formatFullDate(since) : formatDateRange(since, addDays(until, -1))
}
