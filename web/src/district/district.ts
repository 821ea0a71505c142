import { shallowRef } from 'vue'
import { api } from '../api/client'
import { href } from '../api/routes'
import type { DistrictView } from '../api/types'

/** Who the district is, as last read; null before that. */
export const district = shallowRef<DistrictView | null>(null)

let reading: Promise<DistrictView> | undefined

/** Read the district; those who ask meanwhile share the request. */
export function readDistrict(): Promise<DistrictView> {
  reading ??= api
    .get('/district')
    .then(found => (district.value = found))
    .finally(() => (reading = undefined))
  return reading
}

/** Return the address of the district's emblem, which changes with it; empty if there is none. */
export const emblemOf = (of: DistrictView | null): string =>
  of?.emblem ? `${href('/district/emblem')}?v=${of.emblem}` : ''
