import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { account, isOffered, places } from '../../session/session'

/** Read the grids and buildings of the user's community. */
export function readOwnPlaces() {
  const buildingsQuery = useQuery(() => url('/reference/places', { tier: 'building' }))
  const grids = computed(() =>
    places.value.filter(each => each.tier === 'grid' && each.parent === account.value?.community && isOffered(each)),
  )
  const buildings = computed(
    () =>
      buildingsQuery.data.value?.items.filter(({ parent }) => grids.value.some(({ code }) => code === parent)) ?? [],
  )
  return { grids, buildings }
}
