import { computed } from 'vue'
import { readPages } from '../../api/listQuery'
import { useCustomQuery } from '../../api/query'
import { url } from '../../api/routes'

const MAX_UNITS = 1000

/** Load the property that is registered at a place itself, without that of the homes inside it. */
export function useUnits(place: string) {
  const { data } = useCustomQuery(() => url('/units', { place, limit: MAX_UNITS }), {
    ask: address => readPages(address),
  })
  return computed(() => data.value?.items.filter(each => each.place === place))
}
