import { shallowRef } from 'vue'
import { api } from '../api/client'
import { href } from '../api/routes'
import type { DistrictView } from '../api/types'

/** Who the district is, as last read; null before that. */
export const district = shallowRef<DistrictView | null>(null)

export async function readDistrict(): Promise<DistrictView> {
  district.value = await api.get('/district')
  return district.value
}

/** Return the address of the district's emblem, which changes with it; empty if there is none. */
export const emblemOf = (of: DistrictView | null): string =>
  of?.emblem ? `${href('/district/emblem')}?v=${of.emblem}` : ''
