import { now } from '../../time/clock'
import { formatDuration } from '../../time/format'
import { t } from './words'

export interface Due {
  text: string
  isLate: boolean
}

/** Describe the time remaining or overdue. */
export function describeDue(at: string | null | undefined): Due | null {
  if (!at) return null
  const remainingMs = Date.parse(at) - now()
  return remainingMs < 0
    ? { text: t.lateBy(formatDuration(-remainingMs)), isLate: true }
    : { text: t.dueIn(formatDuration(remainingMs)), isLate: false }
}
