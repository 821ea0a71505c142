import { inChinese } from '../words/words'
import { now } from './clock'

const DISTRICT = 'Asia/Shanghai'
const MINUTE = 60_000
const UNITS = [
  ['day', 1440 * MINUTE],
  ['hour', 60 * MINUTE],
  ['minute', MINUTE],
] as const

const language = (): string => (inChinese() ? 'zh-CN' : 'en')
const shown = (at: string | number, how: Intl.DateTimeFormatOptions): string =>
  new Intl.DateTimeFormat(language(), { timeZone: DISTRICT, ...how }).format(new Date(at))

/** `3天`, `2 hours`: how long something takes, or took. */
export function howLong(ms: number): string {
  const [unit, length] = UNITS.find(([, each]) => Math.abs(ms) >= each) ?? UNITS[2]
  return new Intl.NumberFormat(language(), { style: 'unit', unit, unitDisplay: 'long' }).format(
    Math.trunc(Math.abs(ms) / length),
  )
}

const yearOf = (at: string | number): string =>
  new Intl.DateTimeFormat('en', { timeZone: DISTRICT, year: 'numeric' }).format(new Date(at))

/** A day of the district; with its year unless that is the present one. */
export const date = (at: string): string =>
  shown(at, { month: 'long', day: 'numeric', ...(yearOf(at) !== yearOf(now()) && { year: 'numeric' }) })
export const fullDate = (at: string | number): string => shown(at, { dateStyle: 'long' })
export const weekday = (at: string): string => shown(at, { weekday: 'short' })
export const exactly = (at: string): string =>
  shown(at, { hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23' })
export const clock = (at: string): string => shown(at, { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' })
export const dateAndClock = (at: string): string => `${fullDate(at)} ${clock(at)}`
