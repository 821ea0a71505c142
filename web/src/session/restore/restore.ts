import { computed, shallowRef, watch } from 'vue'
import { afterPageLoads } from '../../api/answers'
import { signedOut } from '../../api/call'
import { api } from '../../api/client'
import type { RestoreView } from '../../api/types'
import { account } from '../session'

const latest = shallowRef<RestoreView>()
const acknowledged = shallowRef<string>()
/** Colleagues share computers, and each has to read it. */
const storageKey = (): string => `restore ${account.value?.account_id}`

/** The latest restore from a backup, until this person has acknowledged it on this device. */
export const unreadRestore = computed(() =>
  latest.value?.restored_at === acknowledged.value ? undefined : latest.value,
)

export function acknowledge(): void {
  acknowledged.value = localStorage[storageKey()] = latest.value?.restored_at
}

async function refresh(): Promise<void> {
  await afterPageLoads()
  const found = await api.get('/restores').catch(() => null)
  acknowledged.value = localStorage[storageKey()]
  if (found) latest.value = found.items[0]
}

// A restore ends every session, so it is enough to ask when one begins.
watch([() => account.value?.account_id, signedOut], ([id, hasEnded]) => id && !hasEnded && void refresh(), {
  immediate: true,
})
