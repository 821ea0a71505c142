/** Handles a rare delivery conflict. Lazy loading is safe here, because the server has just answered. */
import { isFinalRefusal } from '../api/call'
import { uuid } from '../lib/uuid'
import * as store from '../storage/store'
import type { Entry } from '../storage/store'
import { words } from '../words/words'
import { send, toArrivedEntry } from './delivery'

/**
 * Handle an entry that was edited after an unanswered version had reached the server. Mark that version as arrived,
 * and keep the edit as a refused entry for the user to review. Return whether such a version was found.
 */
export async function recoverEarlierVersion(key: string): Promise<boolean> {
  const entry = await store.loadEntry(key)
  for (const version of entry?.unanswered ?? []) {
    const receipt = await send(entry!, version).catch(error => (isFinalRefusal(error) ? null : Promise.reject(error)))
    if (receipt === null) continue
    const problem = { code: 'key_reused', title: words.arrivedUnchanged, detail: words.arrivedUnchangedHow }
    const newKey = uuid()
    const form = entry!.form && {
      ...entry!.form,
      name: entry!.form.name.replace(key, newKey),
      address: entry!.form.address.replace(key, newKey),
    }
    const changed: Entry = {
      ...entry!,
      key: newKey,
      requestKey: newKey,
      state: 'refused',
      sent: null,
      unanswered: [],
      problem,
      form,
    }
    await store.saveEntries([{ ...toArrivedEntry(entry!, receipt), attachments: [] }, changed], [], undefined)
    return true
  }
  return false
}
