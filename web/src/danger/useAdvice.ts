import { computed, type ComputedRef } from 'vue'
import { api } from '../api/client'
import { useCustomQuery } from '../api/query'
import { url } from '../api/routes'
import { adviceFor, type DangerKinds } from './advice'

/** Return the safety advice for a case that the user reported. Until the case has loaded, use the `known` kinds. */
export function useAdvice(caseId: () => string | undefined, known: () => DangerKinds): ComputedRef<string> {
  const { data } = useCustomQuery(() => caseId() ?? '', {
    ask: async case_id => (case_id ? api.get(url('/cases/{case_id}', { case_id })) : null),
  })
  return computed(() => adviceFor(data.value?.danger_kinds ?? known()))
}
