import { onScopeDispose, ref, watch } from 'vue'
import { Problem } from '../../api/call'
import { getResponse } from '../../api/client'
import { useQuery, type Query } from '../../api/query'
import type { Operations } from '../../api/types'
import { t } from './words'

const REFRESH_MS = 3000

/** Poll the system's health while the page is visible. `outageMessage` explains a failed poll. */
export function readOperations(): Query<Operations> & { outageMessage: () => string } {
  const operationsQuery = useQuery(() => '/operations')
  const outage = ref<keyof typeof t.away | null>(null)
  watch(operationsQuery.error, async problem => {
    outage.value = problem && (await diagnoseOutage(problem))
  })
  const timer = setInterval(() => {
    if (document.visibilityState === 'visible') void operationsQuery.refresh()
  }, REFRESH_MS)
  onScopeDispose(() => clearInterval(timer))
  return { ...operationsQuery, outageMessage: () => (outage.value ? t.away[outage.value] : '') }
}

/** Find out what is down. `/healthz` needs no session, so it answers even without the database. */
async function diagnoseOutage(problem: Error): Promise<keyof typeof t.away | null> {
  if (problem instanceof Problem && problem.status < 500) return null
  const health = await getResponse('/healthz')
    .then(response => response.json())
    .catch(() => null)
  if (!health) return 'gateway'
  return health.checks?.database === false ? 'database' : null
}
