import { allEntries, erase, loadLocal, localKeys } from '../storage/store'

/** Delete an account's cached responses and delivered entries. Unsent work and ballot receipts stay. */
export async function eraseCopies(account: string): Promise<void> {
  const own = (await allEntries()).filter(({ owner }) => owner === account)
  // A delivered entry stays while an unsent one depends on it.
  const awaited = new Set(own.filter(({ state }) => state !== 'arrived').map(({ after }) => after))
  await erase(
    own.filter(({ key, state }) => state === 'arrived' && !awaited.has(key)),
    await localKeys(`copy ${account} `),
  )
}

/** The lookup codes that this device remembers, by account, with the time of their first use here. */
export const lookupCodes = (): Record<string, { code: string; since: number }> =>
  JSON.parse(localStorage.lookupCodes ?? '{}')

/** Delete the lookup codes, and the copies of what was read and sent under them. */
export async function eraseLookupCodes(): Promise<void> {
  await Promise.all(Object.keys(lookupCodes()).map(eraseCopies))
  localStorage.removeItem('lookupCodes')
}

/** Delete everything of an account; return how many unsent entries were among it. */
export async function eraseAll(account: string): Promise<number> {
  const own = (await allEntries()).filter(({ owner }) => owner === account)
  // Storage keys have the form `kind account …`.
  const isOwn = (name: string) => name.split(' ')[1] === account
  for (const name of Object.keys(sessionStorage).filter(isOwn)) sessionStorage.removeItem(name)
  await erase(own, (await localKeys('')).filter(isOwn))
  return own.filter(({ state }) => state !== 'arrived').length
}

const draftKeys = async (account: string): Promise<string[]> => [
  ...(await localKeys(`draft ${account} `)),
  ...(await localKeys(`files ${account} `)),
]

const tabDraftKeys = (account: string): string[] =>
  Object.keys(sessionStorage).filter(key =>
    ['draft', 'tab-draft', 'typed'].some(kind => key.startsWith(`${kind} ${account} `)),
  )

/** `said` holds a draft's field values. */
const hasInput = (draft?: { said?: object }): boolean => Object.keys(draft?.said ?? {}).length > 0

/** Return whether an account has entered something in a form without sending it. */
export async function hasDrafts(account: string): Promise<boolean> {
  for (const key of await draftKeys(account))
    if (key.startsWith('files ') || hasInput(await loadLocal(key))) return true
  return tabDraftKeys(account).some(key => hasInput(JSON.parse(sessionStorage[key])))
}

/** Delete an account's drafts. Its outbox and ballot receipts stay. */
export async function eraseDrafts(account: string): Promise<void> {
  for (const key of tabDraftKeys(account)) sessionStorage.removeItem(key)
  await erase([], await draftKeys(account))
}
