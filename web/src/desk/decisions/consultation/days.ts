import { localDay } from '../../../time/calendar'

/** Return an hour some days from today, as a field for a time wants it. */
export const daysAhead = (days: number, hour: number): string => `${localDay(days)}T${hour}:00`
