/** Dates in the district's time zone, whatever the device is set to. A day is written `2026-03-02`. */
import { DAY_MS, HOUR_MS, now } from './clock'

/** A timestamp, a day, or milliseconds since the epoch. */
export type Time = string | number

export const TIME_ZONE = 'Asia/Shanghai'
export const UTC_OFFSET_MS = 8 * HOUR_MS

/** Return a time as the value of a `datetime-local` input: `2026-03-02T08:30`. */
export const toLocalMinute = (at: Time = now()): string =>
  new Date(new Date(at).getTime() + UTC_OFFSET_MS).toISOString().slice(0, 16)

/** Convert the value of a `datetime-local` input to a timestamp for the API. */
export const toTimestamp = (localMinute: string): string => `${localMinute}:00+08:00`

export const toLocalDay = (at: Time): string => toLocalMinute(at).slice(0, 10)

export const addDays = (at: Time, days: number): string => toLocalDay(new Date(at).getTime() + days * DAY_MS)

/** Return the day on which something is due. A deadline at midnight belongs to the previous day. */
export const dueDay = (at: Time): string => toLocalDay(new Date(at).getTime() - 1)

/** Return today, or a day relative to it. */
export const localDay = (daysAhead = 0): string => addDays(now(), daysAhead)

/** Count calendar days: 23:00 and 01:00 the next morning are one day apart. */
export const daysBetween = (from: Time, to: Time): number =>
  (Date.parse(toLocalDay(to)) - Date.parse(toLocalDay(from))) / DAY_MS

/** Return the midnight at which a day starts, in milliseconds. */
export const startOfDay = (day: string): number => Date.parse(day) - UTC_OFFSET_MS

/** Return the last second of a day, as a timestamp for the API. */
export const endOfDay = (day: string): string => `${day}T23:59:59+08:00`
