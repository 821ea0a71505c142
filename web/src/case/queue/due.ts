import { DAY_MS, HOUR_MS, MINUTE_MS, now } from '../../time/clock'
import { formatDuration } from '../../time/format'
import { nameClock } from '../city/words'
import { firstDeadline } from '../cityDeadline'
import { t } from './words'

export interface Due {
  text: string
  isLate: boolean
}

/** Below this many days or hours, the next smaller unit is shown too. */
const FEW_UNITS = 3

/** Format the time that is left: `7小时`, but `1小时57分钟`. */
export function formatTimeLeft(ms: number): string {
  const [unit, next] = ms >= DAY_MS ? [DAY_MS, HOUR_MS] : [HOUR_MS, MINUTE_MS]
  const hasRest = ms >= unit && ms < FEW_UNITS * unit && ms % unit >= next
  return hasRest ? t.both(formatDuration(ms), formatDuration(ms % unit)) : formatDuration(ms)
}

/** Describe the time remaining or overdue. */
export function describeDue(at: string | null | undefined): Due | null {
  if (!at) return null
  const remainingMs = Date.parse(at) - now()
  return remainingMs < 0
    ? { text: t.lateBy(formatDuration(-remainingMs)), isLate: true }
    : { text: t.dueIn(formatTimeLeft(remainingMs)), isLate: false }
}

/** Describe the earlier of the district's limit and the city's deadline, and name the city's. */
export function describeFirstDue(subject: Parameters<typeof firstDeadline>[0]): Due | null {
  const due = describeDue(firstDeadline(subject))
  return due && { ...due, text: nameClock(subject, due.text) }
}
