export interface Month {
  number: number
  days: string[]
  /** Where its first day stands in a week that begins on Monday: 1 to 7. */
  firstColumn: number
}

const weekday = (day: string): number => new Date(day).getUTCDay()

export const isWeekend = (day: string): boolean => weekday(day) % 6 === 0

/** Return the months of a year with their days, as texts without a zone. */
export const monthsOf = (year: number): Month[] =>
  Array.from({ length: 12 }, (_, month) => {
    const length = new Date(Date.UTC(year, month + 1, 0)).getUTCDate()
    const days = Array.from({ length }, (_, day) => new Date(Date.UTC(year, month, day + 1)).toISOString().slice(0, 10))
    return { number: month + 1, days, firstColumn: weekday(days[0]!) || 7 }
  })

/** Return working hours as the system writes them, from what any keyboard gives; empty if they are no spans of time. */
export function plainHours(typed: string): string {
  const times = [...typed.normalize('NFKC').matchAll(/(\d{1,2})\s*:\s*(\d\d)/g)].map(
    ([, hour, minute]) => `${hour!.padStart(2, '0')}:${minute}`,
  )
  const isInOrder = times.every((time, at) => !at || time >= times[at - 1]!)
  if (times.length % 2 || !isInOrder) return ''
  return times.flatMap((time, at) => (at % 2 ? [] : `${time}-${times[at + 1]}`)).join(',')
}
