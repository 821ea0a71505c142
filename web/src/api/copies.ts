/** A cache of API responses on the device, so that pages open offline. */
import { erase, loadLocal, localKeys, saveLocal } from '../storage/store'
import { HOUR_MS } from '../time/clock'
import { callerId, isLocked, signedOut } from './call'

export interface Copy<Value> {
  answer: Value
  /** When the request was sent, by the device's clock. */
  at: number
}

/** Copies expire because an offline phone never learns that its account was closed. */
const MAX_AGE_MS = 72 * HOUR_MS

const storageKey = (address: string): string => `copy ${callerId()} ${address}`
/** Return a copy's age in milliseconds. It is absolute, so that setting the clock back cannot keep a copy alive. */
export const ageOf = ({ at }: { at: number }): number => Math.abs(Date.now() - at)

export const isExpired = (copy: { at: number }): boolean => ageOf(copy) > MAX_AGE_MS

/** Return the caller's copy of an address, unless it has expired. */
export async function loadCopy<Value>(address: string): Promise<Copy<Value> | undefined> {
  const copy = await loadLocal<Copy<Value>>(storageKey(address))
  if (!copy || !isExpired(copy)) return copy
  await eraseExpiredCopies()
  return undefined
}

export async function saveCopy(address: string, answer: unknown, at = Date.now()): Promise<void> {
  if (!signedOut.value && !isLocked.value) await saveLocal(storageKey(address), { answer, at })
}

export const dropCopy = (address: string): Promise<void> => saveLocal(storageKey(address), undefined)

/** Return the current account's cached addresses that start with a prefix. */
export const cachedAddressesUnder = async (prefix: string): Promise<string[]> =>
  (await localKeys(storageKey(prefix))).map(name => name.slice(storageKey('').length))

/** Delete all users' expired copies, and all keys with the old prefix `answer`, which may hold private data. */
export async function eraseExpiredCopies(): Promise<void> {
  const expired = await localKeys('answer ')
  for (const name of await localKeys('copy '))
    if (isExpired((await loadLocal<Copy<unknown>>(name)) ?? { at: 0 })) expired.push(name)
  if (expired.length) await erase([], expired)
}
