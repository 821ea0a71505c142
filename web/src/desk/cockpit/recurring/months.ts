import { toLocalDay } from '../../../time/calendar'

const MAX_MONTHS = 24

function monthIndex(at: string): number {
  const local = new Date(toLocalDay(at))
  return local.getUTCFullYear() * 12 + local.getUTCMonth()
}

/** Count times by month up to now, empty months included: they show that reports have stopped. */
export function countByMonth(times: string[], now: string): { month: string; count: number }[] {
  const months = times.map(monthIndex)
  const last = monthIndex(now)
  const length = Math.min(MAX_MONTHS, last - Math.min(last, ...months) + 1)
  return Array.from({ length }, (_, position) => {
    const index = last - length + 1 + position
    const month = `${Math.floor(index / 12)}-${String((index % 12) + 1).padStart(2, '0')}`
    return { month, count: months.filter(each => each === index).length }
  })
}
