import { callerId, isFinal } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { EntitlementView, Standing, VoteView } from '../../api/types'
import { hex, leafHash } from '../../decisions/recount/hashes'
import { uuid } from '../../lib/uuid'
import { claim } from '../../storage/database'
import { loadLocal, localKeys, saveLocal } from '../../storage/store'

/** What is stored of a ballot and later published; an open one also names the entitlement and its area. */
type Leaf = { ballot_id: string; choice: string[]; nonce: string; entitlement_id?: string; area_hundredths_m2?: number }

/**
 * What this device keeps of a ballot. Not in the outbox, which keeps and lists what was sent for a month: here the choice
 * is deleted as soon as the system has answered, and the receipt alone says nothing before the ballots are published.
 */
export interface StoredBallot {
  vote: string
  entitlement: string
  receipt: string
  /** What is sent, until there is an answer. */
  leaf: Leaf | null
  /** `unsure`: the entitlement is used, by this ballot or by another one; the published bundle tells. */
  state: 'sending' | 'unsure' | Standing
}

const nameOf = ({ vote, entitlement }: Pick<StoredBallot, 'vote' | 'entitlement'>): string =>
  `ballot ${callerId()} ${vote} ${entitlement}`

/** Return what this device keeps of the caller's ballots, of one vote or of all. */
export async function keptBallots(vote = ''): Promise<StoredBallot[]> {
  const names = await localKeys(`ballot ${callerId()} ${vote}`)
  const found = await Promise.all(names.map(name => loadLocal<StoredBallot>(name)))
  return found.filter(each => !!each)
}

/** This device does not store anything, so the receipt would be lost. */
export class NotKept extends Error {}

/**
 * Make a ballot, keep it, and only then send it. If another tab was quicker, its ballot is the one.
 * Whoever agrees with a co-owner gets no receipt, so nothing is kept before.
 * Throws: NotKept, Unreachable, Problem; after the last one there is no ballot.
 */
export async function cast(vote: VoteView, entitlement: EntitlementView, choice: string[]): Promise<StoredBallot> {
  const { entitlement_id, area_hundredths_m2, co_owner } = entitlement
  const weight = vote.mode === 'open' ? { entitlement_id, area_hundredths_m2 } : {}
  const leaf: Leaf = { ballot_id: uuid(), choice, nonce: hex(crypto.getRandomValues(new Uint8Array(32))), ...weight }
  const ballot: StoredBallot = {
    vote: vote.vote_id,
    entitlement: entitlement_id,
    receipt: hex(leafHash(leaf as never)),
    leaf,
    state: 'sending',
  }
  if (co_owner === 'disagrees') return settle(ballot, await post(ballot, leaf))
  const kept = await claim(nameOf(ballot), ballot).catch(() => {
    throw new NotKept()
  })
  return deliver(kept, kept.receipt === ballot.receipt, !!co_owner)
}

/** Send again what has had no answer yet. It is the same ballot, which counts once. */
export async function sendKept(): Promise<void> {
  for (const kept of await keptBallots()) if (kept.state === 'sending') await deliver(kept, false).catch(() => {})
}

const underWay = new Map<string, Promise<StoredBallot>>()

function deliver(kept: StoredBallot, isNew: boolean, isSecond = false): Promise<StoredBallot> {
  const name = nameOf(kept)
  if (!underWay.has(name))
    underWay.set(
      name,
      send(kept, isNew, isSecond).finally(() => underWay.delete(name)),
    )
  return underWay.get(name)!
}

async function post(kept: StoredBallot, { ballot_id, choice, nonce }: Leaf): Promise<Standing> {
  // A key of its own each time: the system keeps nothing of a ballot by which it could answer a repeat.
  const body = { entitlement_id: kept.entitlement, ballot_id, choice, nonce }
  return (await api.post(url('/votes/{vote_id}/ballots', { vote_id: kept.vote }), body)).standing
}

/** `isSecond`: a co-owner has voted, and there is no ballot if this one is refused. */
async function send(kept: StoredBallot, isNew: boolean, isSecond: boolean): Promise<StoredBallot> {
  if (!kept.leaf) return kept
  try {
    return await settle(kept, await post(kept, kept.leaf))
  } catch (error) {
    if (!isFinal(error) || (!isNew && ['proof_needed', 'phone_unconfirmed'].includes(error.code))) throw error
    // It may have arrived before, without an answer.
    if (!isNew || (error.code === 'participated' && !isSecond)) return settle(kept, 'unsure')
    await saveLocal(nameOf(kept), undefined)
    throw error
  }
}

async function settle(kept: StoredBallot, state: StoredBallot['state']): Promise<StoredBallot> {
  // Another tab may know more.
  const known = state === 'unsure' && (await loadLocal<StoredBallot>(nameOf(kept)))
  if (known && known.state !== 'sending') return known
  const settled = { ...kept, state, leaf: null }
  await saveLocal(nameOf(kept), settled)
  return settled
}
