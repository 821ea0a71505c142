/** Holds back or deletes an entry that has not been sent. */
import * as store from '../storage/store'
import type { Entry } from '../storage/store'
import { entries, flushOutbox, refreshAllTabs } from './outbox'

/** Stop an entry from being sent while its owner changes it; return false if it has arrived meanwhile. */
export async function pauseEntry({ key }: Entry): Promise<boolean> {
  const updated = await store.updateEntry(key, ({ state }) => (state === 'waiting' ? { state: 'refused' } : {}))
  await refreshAllTabs()
  return updated?.state === 'refused'
}

/** Return the entries that upload an entry's files separately. They cannot be sent without it. */
export const separateFiles = ({ key }: Entry): Entry[] =>
  entries.value.filter(({ after, kind }) => after === key && kind === 'evidence')

/** Delete an entry with its files. Its follow-up entries become independent, and inherit its form for corrections. */
export async function discard(entry: Entry): Promise<void> {
  const { key, form } = entry
  for (const each of entries.value.filter(({ after, kind }) => after === key && kind !== 'evidence'))
    await store.updateEntry(each.key, ({ state, path }) => ({
      after: null,
      path: path.replace('/cases/{case_id}', ''),
      form: form && state !== 'arrived' ? { ...form, name: form.name.replace(key, each.key) } : null,
    }))
  await store.discard([entry, ...separateFiles(entry)])
  await refreshAllTabs()
  void flushOutbox()
}
