import { callerId, isFinalRefusal } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { EntitlementView, Standing, VoteView } from '../../api/types'
import { hex, leafHash } from '../../decisions/recount/hashes'
import { uuid } from '../../lib/uuid'
import { claim } from '../../storage/database'
import { loadLocal, localKeys, saveLocal } from '../../storage/store'

/** A ballot as it is published. In a non-secret vote it includes the entitlement and its area. */
type BallotLeaf = {
  ballot_id: string
  choice: string[]
  nonce: string
  entitlement_id?: string
  area_hundredths_m2?: number
}

/**
 * A ballot as stored on this device. It bypasses the outbox, which keeps sent requests for a month: here the choice is
 * deleted as soon as the server answers, and the receipt reveals nothing until the ballots are published.
 */
export interface StoredBallot {
  vote: string
  entitlement: string
  receipt: string
  /** The content of the ballot; null once the server has answered. */
  leaf: BallotLeaf | null
  /**
   * `unsure`: the entitlement was used, but only the published bundle can show whether by this ballot.
   * `destroyed` is never stored: it follows from the vote.
   */
  state: 'sending' | 'unsure' | 'destroyed' | Standing
}

const storageKey = ({ vote, entitlement }: Pick<StoredBallot, 'vote' | 'entitlement'>): string =>
  `ballot ${callerId()} ${vote} ${entitlement}`

/** Load the user's ballots from this device, for one vote or for all. */
export async function loadBallots(vote = ''): Promise<StoredBallot[]> {
  const names = await localKeys(`ballot ${callerId()} ${vote}`)
  const ballots = await Promise.all(names.map(name => loadLocal<StoredBallot>(name)))
  return ballots.filter(each => !!each)
}

/** The device cannot store the ballot, so its receipt would be lost. */
export class BallotStorageError extends Error {}

/**
 * Create a ballot, store it, then send it. If another tab stored one first, send that instead.
 * Agreeing with a co-owner yields no receipt, so nothing is stored beforehand.
 * Throws: BallotStorageError, Unreachable, Problem. A refused ballot is deleted.
 */
export async function castBallot(
  vote: VoteView,
  entitlement: EntitlementView,
  choice: string[],
): Promise<StoredBallot> {
  const { entitlement_id, area_hundredths_m2, co_owner } = entitlement
  const weight = vote.mode === 'open' ? { entitlement_id, area_hundredths_m2 } : {}
  const leaf: BallotLeaf = {
    ballot_id: uuid(),
    choice,
    nonce: hex(crypto.getRandomValues(new Uint8Array(32))),
    ...weight,
  }
  const ballot: StoredBallot = {
    vote: vote.vote_id,
    entitlement: entitlement_id,
    receipt: hex(leafHash(leaf as never)),
    leaf,
    state: 'sending',
  }
  // After a disagreement, voting again is how the user agrees with the co-owner.
  if (co_owner === 'disagrees') return saveOutcome(ballot, await postBallot(ballot, leaf))
  const stored = await claim(storageKey(ballot), ballot).catch(() => {
    throw new BallotStorageError()
  })
  return sendOnce(stored, { isFirstAttempt: stored.receipt === ballot.receipt, hasCoOwnerVoted: !!co_owner })
}

/** Resend unanswered ballots. A repeated ballot counts only once. */
export async function resendBallots(): Promise<void> {
  for (const stored of await loadBallots())
    if (stored.state === 'sending') await sendOnce(stored, { isFirstAttempt: false }).catch(() => {})
}

const requestsInFlight = new Map<string, Promise<StoredBallot>>()

/** Send a ballot, or join the request that is already sending it. */
function sendOnce(
  stored: StoredBallot,
  { isFirstAttempt, hasCoOwnerVoted = false }: { isFirstAttempt: boolean; hasCoOwnerVoted?: boolean },
): Promise<StoredBallot> {
  const name = storageKey(stored)
  if (!requestsInFlight.has(name)) {
    const request = send(stored, isFirstAttempt, hasCoOwnerVoted).finally(() => requestsInFlight.delete(name))
    requestsInFlight.set(name, request)
  }
  return requestsInFlight.get(name)!
}

async function postBallot(stored: StoredBallot, { ballot_id, choice, nonce }: BallotLeaf): Promise<Standing> {
  // To protect secrecy, the server keeps no response that it could replay for a retry.
  const body = { entitlement_id: stored.entitlement, ballot_id, choice, nonce }
  return (await api.post(url('/votes/{vote_id}/ballots', { vote_id: stored.vote }), body)).standing
}

/** Send a stored ballot and record the outcome. A ballot that is refused after a co-owner has voted is deleted. */
async function send(stored: StoredBallot, isFirstAttempt: boolean, hasCoOwnerVoted: boolean): Promise<StoredBallot> {
  if (!stored.leaf) return stored
  try {
    return await saveOutcome(stored, await postBallot(stored, stored.leaf))
  } catch (error) {
    if (!isFinalRefusal(error)) throw error
    const canRetryAfterProof = !isFirstAttempt && ['proof_needed', 'phone_unconfirmed'].includes(error.code)
    if (canRetryAfterProof) throw error
    // An earlier attempt may have arrived, and its response been lost.
    const mayHaveArrived = !isFirstAttempt || (error.code === 'participated' && !hasCoOwnerVoted)
    if (mayHaveArrived) return saveOutcome(stored, 'unsure')
    await saveLocal(storageKey(stored), undefined)
    throw error
  }
}

async function saveOutcome(stored: StoredBallot, state: StoredBallot['state']): Promise<StoredBallot> {
  // Another tab may already have a definite answer.
  const latest = state === 'unsure' && (await loadLocal<StoredBallot>(storageKey(stored)))
  if (latest && latest.state !== 'sending') return latest
  const settled = { ...stored, state, leaf: null }
  await saveLocal(storageKey(stored), settled)
  return settled
}
