/** Dates and durations in the reader's language and the district's time zone. */
import { inChinese, words } from '../words/words'
import { daysBetween, localDay, TIME_ZONE, toLocalDay, type Time } from './calendar'
import { DAY_MS, HOUR_MS, MINUTE_MS, now } from './clock'

const UNITS = [
  ['day', DAY_MS],
  ['hour', HOUR_MS],
  ['minute', MINUTE_MS],
] as const
const HOUR_AND_MINUTE = { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' } as const

const formatters = new Map<string, unknown>()

/** Creating an `Intl` formatter is slow, and a list formats a hundred values. */
function cachedFormatter<Formatter>(name: string, create: (locale: string) => Formatter): Formatter {
  const locale = inChinese() ? 'zh-CN' : 'en'
  const key = `${name} ${locale}`
  if (!formatters.has(key)) formatters.set(key, create(locale))
  return formatters.get(key) as Formatter
}

/** Format a time with any `Intl` options. */
export function formatAs(at: Time, options: Intl.DateTimeFormatOptions): string {
  const create = (locale: string) => new Intl.DateTimeFormat(locale, { timeZone: TIME_ZONE, ...options })
  return cachedFormatter(JSON.stringify(options), create).format(new Date(at))
}

/** The year is omitted for dates in the current year. */
function dateOptions(at: Time): Intl.DateTimeFormatOptions {
  const isThisYear = toLocalDay(at).slice(0, 4) === localDay().slice(0, 4)
  return { month: 'long', day: 'numeric', ...(!isThisYear && { year: 'numeric' }) }
}

export const formatDate = (at: Time): string => formatAs(at, dateOptions(at))
export const formatDateTime = (at: Time): string => formatAs(at, { ...dateOptions(at), ...HOUR_AND_MINUTE })
export const formatFullDate = (at: Time): string => formatAs(at, { dateStyle: 'long' })
export const formatFullDateTime = (at: Time): string => `${formatFullDate(at)} ${formatTime(at)}`
export const formatWeekday = (at: Time): string => formatAs(at, { weekday: 'short' })
export const formatTime = (at: Time): string => formatAs(at, HOUR_AND_MINUTE)
export const formatExactTime = (at: Time): string => formatAs(at, { ...HOUR_AND_MINUTE, second: '2-digit' })

/** Format a range of days. Chinese does not repeat the year or the month: 2026年12月21日至27日. */
export function formatDateRange(first: string, last: string): string {
  const start = formatFullDate(first)
  if (!inChinese() || first.slice(0, 4) !== last.slice(0, 4)) return words.dateRange(start, formatFullDate(last))
  const isSameMonth = first.slice(0, 7) === last.slice(0, 7)
  return words.dateRange(start, formatAs(last, { day: 'numeric', ...(!isSameMonth && { month: 'long' }) }))
}

const largestUnit = (ms: number) => UNITS.find(([, length]) => Math.abs(ms) >= length) ?? UNITS[2]

/** Format a duration in its largest whole unit: `3天`, `2 hours`. */
export function formatDuration(ms: number): string {
  const [unit, length] = largestUnit(ms)
  const create = (locale: string) => new Intl.NumberFormat(locale, { style: 'unit', unit, unitDisplay: 'long' })
  return cachedFormatter(unit, create).format(Math.trunc(Math.abs(ms) / length))
}

/** Format a time relative to now: `3小时前`, `tomorrow`. Days follow the calendar. */
export function formatRelative(at: number): string {
  const ahead = at - now()
  const formatter = cachedFormatter('relative', locale => new Intl.RelativeTimeFormat(locale, { numeric: 'auto' }))
  if (Math.abs(ahead) < MINUTE_MS) return ahead > 0 ? formatter.format(0, 'second') : words.justNow
  const [unit, length] = largestUnit(ahead)
  return formatter.format(unit === 'day' ? daysBetween(now(), at) : Math.trunc(ahead / length), unit)
}
