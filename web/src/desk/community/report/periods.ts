/** A quarter, or with `quarter` 0 a whole year. */
export interface Period {
  year: number
  quarter: number
}

/** Return a period as it stands in the public page's address. */
export const periodKey = ({ year, quarter }: Period): string => `${year}-${quarter}`

/** Return the period that a to-do has put into the address, as `#2026-4`. */
export function periodIn(hash: string): Period | undefined {
  const found = /^#(20\d\d)-([0-4])$/.exec(hash)
  return found ? { year: Number(found[1]), quarter: Number(found[2]) } : undefined
}

const periodOn = (day: string): Period => ({
  year: Number(day.slice(0, 4)),
  quarter: Math.ceil(Number(day.slice(5, 7)) / 3),
})

/** Return the period that ended last: the past year in a first quarter, otherwise the past quarter. */
export function lastFinished(today: string): Period {
  const { year, quarter } = periodOn(today)
  return { year: quarter === 1 ? year - 1 : year, quarter: quarter - 1 }
}

/** Return the periods of this year and the last, and any older ones `posted`, which may need correcting. */
export function periodsUntil(today: string, posted: Period[]): Period[] {
  const current = periodOn(today)
  const recent = [current.year, current.year - 1]
    .flatMap(year => [0, 4, 3, 2, 1].map(quarter => ({ year, quarter })))
    .filter(({ year, quarter }) => year < current.year || quarter <= current.quarter)
  const all = [...recent, ...posted].map(({ year, quarter }) => ({ year, quarter }))
  return [...new Map(all.map(each => [periodKey(each), each])).values()]
}

export const publicAddress = (report: Period & { community: string }): string =>
  `/public/communities/${report.community}/reports?period=${periodKey(report)}`
