import { computed, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { callerId, signedOut } from '../../api/call'
import { api } from '../../api/client'
import { account } from '../../session/session'
import { readStaff, slips } from '../accounts/staff'
import { inRequests } from './slips'
import { t } from './words'

// The making of slips outlasts the page that began it, and ends with the session.

export const TIMEOUT_S = 40
export const issuing = useAction()
export const progress = ref('')

/** Make slips for these accounts, which voids their earlier ones. */
export async function issue(ids: string[]): Promise<void> {
  const owner = callerId()
  await issuing.run(async () => {
    let made = 0
    for (const some of inRequests(ids)) {
      progress.value = t.making(made, ids.length)
      const { items } = await api.post('/invitation-slips', { account_ids: some }, { timeoutS: TIMEOUT_S })
      if (signedOut.value || callerId() !== owner) return
      slips.value = [...slips.value, ...items]
      made += some.length
    }
  })
  progress.value = ''
  // Whoever has no slip after a failure is offered one again.
  await readStaff().catch(() => null)
}

export function dropSlips(): void {
  slips.value = []
}

const holder = computed(() => !signedOut.value && (account.value?.account_id ?? ''))
watch(holder, dropSlips)

addEventListener('beforeunload', event => {
  if (!slips.value.length && !issuing.busy) return
  event.preventDefault()
  // The oldest supported browsers ask only for this.
  event.returnValue = true
  // Somebody who has just signed out may choose to stay; then this answer drops the slips.
  void api.get('/me').catch(() => null)
})
