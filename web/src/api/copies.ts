/** The answers that stay on the device, so that pages open without a network. */
import { erase, fact, factsOf, learn } from '../storage/store'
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
export async function copyOf<Value>(address: string): Promise<Copy<Value> | undefined> {
  const copy = await fact<Copy<Value>>(nameOf(address))
  if (!copy || !isExpired(copy)) return copy
  await eraseExpiredCopies()
  return undefined
}

export async function keepCopy(address: string, answer: unknown): Promise<void> {
  if (!signedOut.value) await learn(nameOf(address), { answer, at: Date.now() })
}

export const dropCopy = (address: string): Promise<void> => learn(nameOf(address), undefined)

/** Return the addresses that begin so, of which the caller has a copy. */
export const copiesAt = async (prefix: string): Promise<string[]> =>
  (await factsOf(nameOf(prefix))).map(name => name.slice(nameOf('').length))

/** Delete everybody's copies that have expired. */
export async function eraseExpiredCopies(): Promise<void> {
  const expired: string[] = []
  for (const name of await factsOf('answer '))
    if (isExpired((await fact<Copy<unknown>>(name)) ?? { at: 0 })) expired.push(name)
  if (expired.length) await erase([], expired)
}
