import type { Listing } from '../api/types'
import { t } from './words'

/** Summarise a directory entry in one line, without its name. */
export function listingDetails({ facility, premises, provider }: Listing): string {
  const accessibility = (facility ?? premises)?.step_free ? t.stepFree : t.steps
  if (facility) return [t.kinds[facility.kind], facility.hours, accessibility].join(' · ')
  if (premises) return [t.uses[premises.use], t.area(premises.area_hundredths_m2 / 100), accessibility].join(' · ')
  return [provider?.services, provider?.credit_code].join(' · ')
}
