import { allEntries, erase, fact, factsOf } from '../outbox/store'

/** As long as a session lasts without being used. */
const ANSWERS_KEPT_MS = 30 * 86_400_000

/** Delete what an account has read and sent: the system has all of it. Unsent work and ballot receipts stay. */
export async function eraseCopies(account: string): Promise<void> {
  const own = (await allEntries()).filter(({ owner }) => owner === account)
  const awaited = new Set(own.filter(({ state }) => state !== 'arrived').map(({ after }) => after))
  await erase(
    own.filter(({ key, state }) => state === 'arrived' && !awaited.has(key)),
    await factsOf(`answer ${account} `),
  )
}

/** Delete everything of an account; return how many unsent entries were among it. */
export async function eraseAll(account: string): Promise<number> {
  const own = (await allEntries()).filter(({ owner }) => owner === account)
  // The second word of a fact's name is its account.
  await erase(
    own,
    (await factsOf('')).filter(name => name.split(' ')[1] === account),
  )
  return own.filter(({ state }) => state !== 'arrived').length
}

/** Delete the answers that are older than any session: a phone without a network never hears that its account is closed. */
export async function eraseOldAnswers(): Promise<void> {
  const old: string[] = []
  for (const name of await factsOf('answer '))
    if (Date.now() - ((await fact<{ at: number }>(name))?.at ?? 0) > ANSWERS_KEPT_MS) old.push(name)
  if (old.length) await erase([], old)
}
