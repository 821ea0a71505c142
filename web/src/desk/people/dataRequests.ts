import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { canEditRegister } from './register'

/** Load residents' open requests to correct or delete their data, for those who answer them. */
export function useDataRequests() {
  const query = canEditRegister() ? useQuery(() => '/data-requests') : undefined
  return computed(() => query?.data.value?.items ?? [])
}
