import { computed } from 'vue'
import { useQuery, type Query } from '../../api/query'
import { url } from '../../api/routes'
import type { Share } from '../../api/types'
import { formatFraction, formatRate } from '../../district/figures'
import { nameOfCode } from '../../district/names'
import { inChinese } from '../../words/words'
import type { DateRange } from './period'
import { t } from './words'

/** The rates by which units are assessed. */
export const RATES = ['response', 'on_time', 'resolution', 'overall_satisfaction'] as const
/** The code of the row for cases that belong to no other row. */
export const REST = '-'

/** Hide the previous answer while another range loads, so that no number appears under the wrong heading. */
function onlyForRange<Value extends DateRange>(query: Query<Value>, days: () => DateRange): Query<Value> {
  const data = computed(() => {
    const loaded = query.data.value
    return loaded?.since === days().since && loaded.until === days().until ? loaded : null
  })
  return { ...query, data }
}

export const daysOf = ({ since, until }: DateRange): DateRange => ({ since, until })

export const readBulletin = (days: () => DateRange) =>
  onlyForRange(
    useQuery(() => url('/figures/bulletin', daysOf(days())), { skipRefreshAll: true }),
    days,
  )

export const readOwnResults = (days: () => DateRange) =>
  onlyForRange(
    useQuery(() => url('/figures/own', daysOf(days())), { skipRefreshAll: true }),
    days,
  )

export const readWorkload = (days: () => DateRange) =>
  onlyForRange(
    useQuery(() => url('/figures/workload', days()), { skipRefreshAll: true }),
    days,
  )

export const formatRateWithCounts = (share: Share | null): string =>
  share?.denominator ? t.withCounts(formatRate(share), formatFraction(share)) : formatRate(share)

/** Return a row's name. In Chinese it comes from the bulletin, so that a frozen month keeps its names. */
export const nameInBulletin = ({ code, name }: { code: string; name: string }): string =>
  inChinese() ? name : nameOfCode(code)
