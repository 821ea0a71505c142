import { inChinese, words } from '../words/words'
import { now } from './clock'

const MINUTE = 60_000
const UNITS = [
  ['day', 1440 * MINUTE],
  ['hour', 60 * MINUTE],
  ['minute', MINUTE],
] as const
const DISTRICT = 'Asia/Shanghai'
const AHEAD_MS = 480 * MINUTE

const language = (): string => (inChinese() ? 'zh-CN' : 'en')

/** A formatter takes longer to make than to use, and a list needs a hundred. */
const formats = new Map<string, object>()

export function formatter<Format extends object>(kind: string, make: (language: string) => Format): Format {
  const name = `${kind} ${language()}`
  if (!formats.has(name)) formats.set(name, make(language()))
  return formats.get(name) as Format
}

/** `3小时前`, `in 2 days`, by the system's clock. */
export function since(ms: number): string {
  const apart = ms - now()
  if (apart <= 0 && apart > -MINUTE) return words.justNow
  // Zero seconds read as "now".
  const [unit, length] = UNITS.find(([, each]) => Math.abs(apart) >= each) ?? (['second', MINUTE] as const)
  return formatter('since', of => new Intl.RelativeTimeFormat(of, { numeric: 'auto' })).format(
    Math.trunc(apart / length),
    unit,
  )
}

const yearOf = (ms: number): number => new Date(ms + AHEAD_MS).getUTCFullYear()

/** A moment by the district's clock, whatever this device is set to; with its year, unless that is the present one. */
export function moment(at: string | number): string {
  const date = new Date(at)
  const year = yearOf(date.getTime()) === yearOf(now()) ? undefined : 'numeric'
  return formatter(
    `moment ${year}`,
    of =>
      new Intl.DateTimeFormat(of, {
        timeZone: DISTRICT,
        year,
        month: 'long',
        day: 'numeric',
        hour: '2-digit',
        minute: '2-digit',
        hourCycle: 'h23',
      }),
  ).format(date)
}

/** A day as people write it. Days have no zone. */
export const dayOf = (day: string): string =>
  new Intl.DateTimeFormat(language(), { timeZone: 'UTC', dateStyle: 'long' }).format(new Date(day))
