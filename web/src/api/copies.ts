/** The answers that stay on the device, so that pages open without a network. */
import { erase, loadLocal, localKeys, saveLocal } from '../storage/store'
import { callerId, signedOut } from './call'

export interface Copy<Value> {
  answer: Value
  /** When the system gave it, by this device's clock. */
  at: number
}

/** A phone without a network never hears that its account is closed, or that it was lost. */
const KEPT_MS = 72 * 3_600_000

const nameOf = (address: string): string => `answer ${callerId()} ${address}`
/** Setting the clock back does not prolong a copy for long. */
export const ageOf = ({ at }: { at: number }): number => Math.abs(Date.now() - at)

export const isExpired = (copy: { at: number }): boolean => ageOf(copy) > KEPT_MS

/** Return the caller's copy of an address, unless it has expired. */
export async function loadCopy<Value>(address: string): Promise<Copy<Value> | undefined> {
  const copy = await loadLocal<Copy<Value>>(nameOf(address))
  if (!copy || !isExpired(copy)) return copy
  await eraseExpiredCopies()
  return undefined
}

export async function saveCopy(address: string, answer: unknown): Promise<void> {
  if (!signedOut.value) await saveLocal(nameOf(address), { answer, at: Date.now() })
}

export const dropCopy = (address: string): Promise<void> => saveLocal(nameOf(address), undefined)

/** Return the addresses that begin so, of which the caller has a copy. */
export const copiesAt = async (prefix: string): Promise<string[]> =>
  (await localKeys(nameOf(prefix))).map(name => name.slice(nameOf('').length))

/** Delete everybody's copies that have expired. */
export async function eraseExpiredCopies(): Promise<void> {
  const expired: string[] = []
  for (const name of await localKeys('answer '))
    if (isExpired((await loadLocal<Copy<unknown>>(name)) ?? { at: 0 })) expired.push(name)
  if (expired.length) await erase([], expired)
}
