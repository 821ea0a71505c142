import { computed, shallowRef, watch } from 'vue'
import { signedOut } from '../../api/call'
import { api } from '../../api/client'
import { afterPageLoads } from '../../api/pageLoad'
import type { RestoreView } from '../../api/types'
import { account } from '../session'

const latestRestore = shallowRef<RestoreView>()
const acknowledgedRestoreTime = shallowRef<string>()
/** Acknowledgements are stored per account, because colleagues share computers. */
const storageKey = (): string => `restore ${account.value?.account_id}`

/** The latest restore from a backup, until this person has acknowledged it on this device. */
export const unreadRestore = computed(() =>
  latestRestore.value?.restored_at === acknowledgedRestoreTime.value ? undefined : latestRestore.value,
)

export function acknowledge(): void {
  acknowledgedRestoreTime.value = localStorage[storageKey()] = latestRestore.value?.restored_at
}

async function refresh(): Promise<void> {
  // Guests may not call this route, but preloading can run this module for them.
  if (account.value?.guest) return
  // The gateway marks the pages of a trial copy. It has lost nothing, and what is entered there is thrown away.
  if (document.getElementById('trial-copy')) return
  await afterPageLoads()
  const restores = await api.get('/restores').catch(() => null)
  acknowledgedRestoreTime.value = localStorage[storageKey()]
  if (restores) latestRestore.value = restores.items[0]
}

// A restore ends every session, so it is enough to ask when one begins.
watch([() => account.value?.account_id, signedOut], ([id, hasEnded]) => id && !hasEnded && void refresh(), {
  immediate: true,
})
