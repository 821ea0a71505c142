import { computed, shallowRef, watch, type ComputedRef, type Ref } from 'vue'
import { useAction, errorMessage } from '../api/action'
import { api } from '../api/client'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import type { Dweller } from '../api/types'
import { redactLedger } from '../place/offlineLedger'
import { hasRole } from '../session/session'
import { t } from './words'

/** Load a household's members: from the offline ledger for grid workers, otherwise from the server. */
export function useHouseholdMembers(household: () => string | null): {
  people: ComputedRef<Dweller[]>
  error: Ref<string>
} {
  if (hasRole('grid_worker') && !hasRole('clerk')) {
    const { data, error } = useQuery(() => '/round/people', { skipRefreshAll: true, stored: redactLedger })
    const people = computed(() => data.value?.households[household() ?? ''] ?? [])
    const isMissing = () => household() && !people.value.length && error.value
    return { people, error: computed(() => (isMissing() ? errorMessage(error.value) : '')) }
  }
  const people = shallowRef<Dweller[]>([])
  const loading = useAction({ concurrent: true })
  watch(
    household,
    code =>
      loading.run(async () => {
        people.value = []
        const members = code && (await api.get(url('/round/homes/{household}', { household: code })))
        if (members && code === household()) people.value = members.items
      }),
    { immediate: true },
  )
  return { people: computed(() => people.value), error: computed(() => loading.error) }
}

/** Return name, age and relation, which distinguish the members of a household. */
export const describeResident = ({ name, age, relation }: Dweller): string =>
  [t.person(name, age), relation && t.relations[relation]].filter(Boolean).join(' · ')
