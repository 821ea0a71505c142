import { onScopeDispose, ref, watch } from 'vue'
import { read, type Reading } from '../../api/answers'
import { Problem } from '../../api/call'
import { getResponse } from '../../api/client'
import type { Operations } from '../../api/types'
import { t } from './words'

const EVERY_MS = 3000

/** The state of the system, read again every few seconds while somebody looks; and in words why there is nothing new. */
export function readOperations(): Reading<Operations> & { why: () => string } {
  const reading = read(() => '/operations')
  const away = ref<keyof typeof t.away | null>(null)
  watch(reading.problem, async problem => (away.value = problem && (await whoIsAway(problem))))
  const timer = setInterval(() => document.visibilityState === 'visible' && void reading.refresh(), EVERY_MS)
  onScopeDispose(() => clearInterval(timer))
  return { ...reading, why: () => (away.value ? t.away[away.value] : '') }
}

/** Without the database nobody's session can be checked, but the gateway still says how it is. */
async function whoIsAway(problem: Error): Promise<keyof typeof t.away | null> {
  if (problem instanceof Problem && problem.status < 500) return null
  const health = await getResponse('/healthz')
    .then(answer => answer.json())
    .catch(() => null)
  if (!health) return 'gateway'
  return health.checks?.database === false ? 'database' : null
}
