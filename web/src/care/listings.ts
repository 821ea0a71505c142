import type { Listing } from '../api/types'
import { t } from './words'

/** Return what an entry of the directory says besides its name. */
export function described({ facility, premises, provider }: Listing): string {
  const steps = (facility ?? premises)?.step_free ? t.stepFree : t.steps
  if (facility) return [t.kinds[facility.kind], facility.hours, steps].join(' · ')
  if (premises) return [t.uses[premises.use], t.area(premises.area_hundredths_m2 / 100), steps].join(' · ')
  return [provider?.services, provider?.credit_code].join(' · ')
}
