import { now } from '../../time/clock'
import { formatDuration } from '../../time/format'
import { t } from './words'

export interface Due {
  text: string
  isLate: boolean
}

/** What is left until something is due, or by how much it is late. */
export function dueOf(at: string | null | undefined): Due | null {
  if (!at) return null
  const left = Date.parse(at) - now()
  return left < 0
    ? { text: t.lateBy(formatDuration(-left)), isLate: true }
    : { text: t.dueIn(formatDuration(left)), isLate: false }
}
