export interface Month {
  number: number
  days: string[]
  /** The weekday of the month's first day: 1 for Monday to 7 for Sunday. */
  firstColumn: number
}

const SUNDAY = 0
const SATURDAY = 6
const weekday = (day: string): number => new Date(day).getUTCDay()

export const isWeekend = (day: string): boolean => [SATURDAY, SUNDAY].includes(weekday(day))

export const monthsInYear = (year: number): Month[] =>
  Array.from({ length: 12 }, (_, month) => {
    const length = new Date(Date.UTC(year, month + 1, 0)).getUTCDate()
    const days = Array.from({ length }, (_, day) => new Date(Date.UTC(year, month, day + 1)).toISOString().slice(0, 10))
    return { number: month + 1, days, firstColumn: weekday(days[0]!) || 7 }
  })

/** Normalize typed working hours to `08:30-12:00,14:00-17:30`. Return an empty string if they are invalid. */
export function normalizeHours(typed: string): string {
  const times = [...typed.normalize('NFKC').matchAll(/(\d{1,2})\s*:\s*(\d\d)/g)].map(
    ([, hour, minute]) => `${hour!.padStart(2, '0')}:${minute}`,
  )
  const isInOrder = times.every((time, index) => !index || time >= times[index - 1]!)
  const hasUnpairedTime = times.length % 2 === 1
  if (hasUnpairedTime || !isInOrder) return ''
  return times.flatMap((time, index) => (index % 2 ? [] : `${time}-${times[index + 1]}`)).join(',')
}
