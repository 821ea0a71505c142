import { addDays } from '../../time/calendar'
import { computed } from 'vue'
import { read, type Reading } from '../../api/answers'
import { url } from '../../api/routes'
import type { PeriodReview, ReviewedGroup, Share } from '../../api/types'
import { formatFullDate, formatDateRange } from '../../time/format'
import { percent } from '../../words/rate'
import { tableAddress } from '../cases/address'
import { type Days } from './period'

/** A period, and the two that it is compared with; those are null until they have come. */
export interface Reviews {
  shown: PeriodReview
  before: PeriodReview | null
  lastYear: PeriodReview | null
}

/** Return a reading that has no answer while other days are being read, so that no number stands under a wrong heading. */
function ofDays<Value extends Days>(reading: Reading<Value>, days: () => Days): Reading<Value> {
  const answer = computed(() => {
    const found = reading.answer.value
    return found?.since === days().since && found.until === days().until ? found : null
  })
  return { ...reading, answer }
}

export const readReview = (days: () => Days) =>
  ofDays(
    read(() => url('/figures/review', days()), { isPushed: true }),
    days,
  )

export const readWorkload = (days: () => Days, { canWait = false } = {}) =>
  ofDays(
    read(() => url('/figures/workload', days()), { isPushed: true, canWait }),
    days,
  )

export const nameOfDays = ({ since, until }: Days): string =>
  addDays(since, 1) === until ? formatFullDate(since) : formatDateRange(since, addDays(until, -1))

export const rateOf = (share: Share | null | undefined): string =>
  percent(share?.numerator ?? 0, share?.denominator ?? 0)
export const countsOf = (share: Share | null | undefined): string =>
  share?.denominator ? `${share.numerator}/${share.denominator}` : ''

/** Return the table's address for the cases behind a number. Returns are no published figure, and have none. */
export const casesBehind = ({ since, until }: Days, { scope, group }: ReviewedGroup, figure: string) =>
  figure === 'returns' ? undefined : tableAddress({ figure, scope, group, since, until })
