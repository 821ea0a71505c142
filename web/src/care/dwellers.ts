import { computed, shallowRef, watch, type ComputedRef, type Ref } from 'vue'
import { useAction, errorMessage } from '../api/action'
import { read } from '../api/answers'
import { api } from '../api/client'
import { url } from '../api/routes'
import type { Dweller } from '../api/types'
import { storedLedger } from '../place/offlineLedger'
import { hasRole } from '../session/session'
import { t } from './words'

/** Read who lives in a household: from the grid's ledger, or for a clerk from the system. */
export function readDwellers(household: () => string | null): { people: ComputedRef<Dweller[]>; fault: Ref<string> } {
  if (hasRole('grid_worker') && !hasRole('clerk')) {
    const { answer, problem } = read(() => '/round/people', { isPushed: true, stored: storedLedger })
    const people = computed(() => answer.value?.households[household() ?? ''] ?? [])
    const isMissing = () => household() && !people.value.length && problem.value
    return { people, fault: computed(() => (isMissing() ? errorMessage(problem.value) : '')) }
  }
  const people = shallowRef<Dweller[]>([])
  const loading = useAction({ concurrent: true })
  watch(
    household,
    code =>
      loading.run(async () => {
        people.value = []
        const found = code && (await api.get(url('/round/homes/{household}', { household: code })))
        if (found && code === household()) people.value = found.items
      }),
    { immediate: true },
  )
  return { people: computed(() => people.value), fault: computed(() => loading.error) }
}

/** Name somebody so that they can be told from the others at home. */
export const nameOfDweller = ({ name, age, relation }: Dweller): string =>
  [t.person(name, age), relation && t.relations[relation]].filter(Boolean).join(' · ')
