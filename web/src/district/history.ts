import { startOfDay } from '../time/calendar'
import { nameOf } from '../words/words'

type Name = { name_zh: string; name_en: string }
type Renamable = Name & { earlier_names?: (Name & { until: string })[] }

/** Return the name that a place, department or category had at a given time. */
export const nameAt = (item: Renamable | undefined, at: string): string =>
  nameOf(item?.earlier_names?.find(({ until }) => Date.parse(at) < startOfDay(until)) ?? item)
