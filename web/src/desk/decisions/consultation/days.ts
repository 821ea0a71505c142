import { localDay } from '../../../time/clock'

/** Return an hour some days from today, as a field for a time wants it. */
export const daysAhead = (days: number, hour: number): string => `${localDay(days)}T${hour}:00`

/** Return a time of the district as the system wants it. */
export const momentOf = (local: string): string => `${local}:00+08:00`
