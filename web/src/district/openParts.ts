import { shallowReactive } from 'vue'
import { callerId } from '../api/call'
import { api } from '../api/client'
import { url } from '../api/routes'
import type { OptionalPart } from '../api/types'
import { account, hasRole } from '../session/session'
import { usesPart } from './district'

const inOwnCommunity = () => ({ community: account.value?.community ?? null })

/** How to learn whether the user still has something open in a part. Open applications are listed with the cases. */
const OPEN_MATTERS: Partial<Record<OptionalPart, () => Promise<boolean>>> = {
  async votes() {
    const [votes, elections] = await Promise.all([
      api.get(url('/votes', inOwnCommunity())),
      api.get(url('/elections', inOwnCommunity())),
    ])
    return (
      votes.items.some(({ state }) => !ENDED_VOTES.includes(state)) ||
      elections.items.some(({ stage }) => stage !== 'called_off' && stage !== 'in_office')
    )
  },
  funds: async () => (await api.get('/funds')).items.some(({ balance_fen }) => balance_fen),
  care: async () => (await api.get('/volunteers')).tasks.some(({ state }) => !ENDED_TASKS.includes(state)),
  async partners() {
    const isSecretary = (await api.get('/me/offices')).is_secretary
    if (isSecretary && (await api.get('/party')).offers.some(({ state }) => state !== 'ended')) return true
    if (!hasRole('clerk') && !hasRole('committee')) return false
    return (await api.get('/agreements')).items.some(({ state }) => state === 'draft' || state === 'running')
  },
}
const ENDED_VOTES = ['certified', 'rejected', 'voided', 'failed_quorum']
const ENDED_TASKS = ['ended', 'kept']

const isOpen = shallowReactive(new Map<string, boolean>())
const asked = new Set<string>()

/** Return whether a part's lists are shown: the district uses it, or something in it is still open. */
export function showsPart(part: OptionalPart): boolean {
  if (usesPart(part)) return true
  const key = `${callerId()} ${part}`
  if (!asked.has(key)) {
    asked.add(key)
    // If the answer fails, showing too much does less harm than hiding an open matter.
    void OPEN_MATTERS[part]?.()
      .catch(() => true)
      .then(found => isOpen.set(key, found))
  }
  return isOpen.get(key) ?? false
}
