import { computed, ref, watch } from 'vue'
import { api } from '../../api/client'
import { useCustomQuery } from '../../api/query'
import { url } from '../../api/routes'
import { entries } from '../../outbox/outbox'
import { loadEntry } from '../../storage/store'

/** A department's deadline is set a moment after the report has gone to it. */
const DEADLINE_RETRY_MS = 1500

/** Follow a report from the outbox to its case. `id` is the key of its outbox entry, or else the case's id. */
export function useReceipt(id: string) {
  const entry = computed(() => entries.value.find(({ key }) => key === id))
  // After a reload, the list of entries is still empty.
  const isCaseId = ref(false)
  void loadEntry(id).then(stored => (isCaseId.value = !stored))
  /** Empty while there is no case that the reporter may read. */
  const caseId = computed(() => {
    if (isCaseId.value) return id
    if (entry.value?.body.anonymous) return ''
    return entry.value?.caseId ?? ''
  })
  const query = useCustomQuery(() => caseId.value, {
    ask: async case_id => (case_id ? api.get(url('/cases/{case_id}', { case_id })) : null),
  })
  watch(query.data, (view, _, onCleanup) => {
    if (view?.state !== 'classified' || view.due_at) return
    const timer = setTimeout(query.refresh, DEADLINE_RETRY_MS)
    onCleanup(() => clearTimeout(timer))
  })
  return { entry, caseId, query }
}
