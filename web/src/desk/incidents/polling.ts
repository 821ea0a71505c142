import { onScopeDispose } from 'vue'
import { useQuery, type Query } from '../../api/query'
import type { Answer, Target } from '../../api/routes'

const POLL_MS = 5000

/** Read a resource every few seconds, not on live changes: an incident brings one with every report. */
export function usePolled<T extends Target<'get'>>(address: () => T): Query<Answer<T>> {
  const query = useQuery(address, { skipRefreshAll: true })
  let request: Promise<void> | null = null
  const timer = setInterval(() => {
    if (!document.hidden) request ??= query.refresh().finally(() => (request = null))
  }, POLL_MS)
  onScopeDispose(() => clearInterval(timer))
  return query
}
