import { shallowRef } from 'vue'
import { api } from '../api/client'
import { href } from '../api/routes'
import type { DistrictView, OptionalPart } from '../api/types'
import { centreName } from '../words/words'

/** The district's name, emblem and phone numbers; null until loaded. */
export const district = shallowRef<DistrictView | null>(null)

/**
 * Return whether the district uses an optional part, and so can start matters in it. For its lists, see `openParts.ts`.
 * No service reads this switch: closed routes would break programs, and could strand a vote or a watch halfway.
 */
export const usesPart = (part: OptionalPart): boolean => !district.value?.unused_parts?.includes(part)

let pendingRequest: Promise<DistrictView> | undefined

/** Load the district's profile. Concurrent callers share one request. */
export function readDistrict(): Promise<DistrictView> {
  pendingRequest ??= api
    .get('/district')
    .then(profile => {
      centreName.value = profile.centre
      return (district.value = profile)
    })
    .finally(() => (pendingRequest = undefined))
  return pendingRequest
}

/** Return the address of the district's emblem, which changes with it; empty if there is none. */
export const emblemUrl = (profile: DistrictView | null): string =>
  profile?.emblem ? `${href('/district/emblem')}?v=${profile.emblem}` : ''
