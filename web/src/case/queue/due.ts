import { now } from '../../time/clock'
import { formatter } from '../../time/format'
import { t } from './words'

const MINUTE_MS = 60_000
const UNITS = [
  ['day', 1440 * MINUTE_MS],
  ['hour', 60 * MINUTE_MS],
  ['minute', MINUTE_MS],
] as const

/** `3天`, `2 hours`: whole units, rounded down. */
export function howLong(ms: number): string {
  const [unit, length] = UNITS.find(([, each]) => ms >= each) ?? UNITS[2]
  return formatter(
    `length ${unit}`,
    of => new Intl.NumberFormat(of, { style: 'unit', unit, unitDisplay: 'long' }),
  ).format(Math.floor(ms / length))
}

export interface Due {
  text: string
  isLate: boolean
}

/** What is left until something is due, or by how much it is late. */
export function dueOf(at: string | null | undefined): Due | null {
  if (!at) return null
  const left = Date.parse(at) - now()
  return left < 0 ? { text: t.lateBy(howLong(-left)), isLate: true } : { text: t.dueIn(howLong(left)), isLate: false }
}
