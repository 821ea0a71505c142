import { computed } from 'vue'
import { useChoice } from '../../router/choice'
import { addDays } from '../../time/calendar'
import { comparisonRanges, periodContaining, type DateRange, type Period } from '../report/period'
import { formatMonthDay } from './overview'
import { t } from './words'

/** The periods on offer. The calendar ones match the reports, and half a year matches the public site. */
export const PERIODS = ['days7', 'days30', 'halfYear', 'week', 'month', 'quarter'] as const
export type PeriodName = (typeof PERIODS)[number]
const DAYS = { days7: 7, days30: 30, halfYear: 183 }

/** A period that ends today, and as many days of the period before. */
export interface Ranges {
  /** The whole period, including its future days. */
  whole: DateRange
  shown: DateRange
  before: DateRange
}

export function rangesOf(name: PeriodName, today: string): Ranges {
  const period: Period =
    name === 'week' || name === 'month' || name === 'quarter'
      ? periodContaining(name, today)
      : { unit: 'days', since: addDays(today, 1 - DAYS[name]), until: addDays(today, 1) }
  return comparisonRanges(period, today)
}

const formatDays = ({ since, until }: DateRange) => t.fromTo(formatMonthDay(since), formatMonthDay(addDays(until, -1)))

export const describeRanges = ({ shown, before }: Ranges): string => t.compared(formatDays(shown), formatDays(before))

/** The chosen period, kept in the address. */
export function usePeriod() {
  const { chosen, choose } = useChoice()
  return computed<PeriodName>({ get: () => PERIODS.find(each => each === chosen.value) ?? 'days30', set: choose })
}
