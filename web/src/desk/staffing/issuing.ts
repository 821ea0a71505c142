import { computed, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { callerId, signedOut } from '../../api/call'
import { api } from '../../api/client'
import { account } from '../../session/session'
import { loadStaff, unprintedSlips } from '../accounts/staff'
import { toBatches } from './slips'
import { t } from './words'

// This state is global, so that issuing continues after the page is left. Signing out clears it.

export const STAFFING_TIMEOUT_S = 40
export const issuing = useAction()
export const progressText = ref('')

/** Make printable invitation slips for these accounts, which voids their earlier ones. */
export async function issueSlips(ids: string[]): Promise<void> {
  const owner = callerId()
  await issuing.run(async () => {
    let issuedCount = 0
    for (const batch of toBatches(ids)) {
      progressText.value = t.making(issuedCount, ids.length)
      const { items } = await api.post('/invitation-slips', { account_ids: batch }, { timeoutS: STAFFING_TIMEOUT_S })
      if (signedOut.value || callerId() !== owner) return
      unprintedSlips.value = [...unprintedSlips.value, ...items]
      issuedCount += batch.length
    }
  })
  progressText.value = ''
  // Reload, so that accounts that got no slip after a failure are offered one again.
  await loadStaff().catch(() => null)
}

export function discardSlips(): void {
  unprintedSlips.value = []
}

const signedInAccountId = computed(() => !signedOut.value && (account.value?.account_id ?? ''))
watch(signedInAccountId, discardSlips)

addEventListener('beforeunload', event => {
  if (!unprintedSlips.value.length && !issuing.busy) return
  event.preventDefault()
  // The oldest supported browsers prompt only if this is set.
  event.returnValue = true
  // A user who has just signed out may stay on the page. This request then gets a 401, which discards the slips.
  void api.get('/me').catch(() => null)
})
