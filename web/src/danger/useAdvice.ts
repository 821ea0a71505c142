import { computed, type ComputedRef } from 'vue'
import { api } from '../api/client'
import { useCustomQuery } from '../api/query'
import { url } from '../api/routes'
import { adviceFor, type DangerKinds } from './advice'

/** Return the advice on one of the user's own dangers, or on the `known` kinds while there is no case to read. */
export function useAdvice(caseId: () => string | undefined, known: () => DangerKinds): ComputedRef<string> {
  const { data } = useCustomQuery(() => caseId() ?? '', {
    ask: async case_id => (case_id ? api.get(url('/cases/{case_id}', { case_id })) : null),
  })
  return computed(() => adviceFor(data.value?.danger_kinds ?? known()))
}
