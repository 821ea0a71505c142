import { count } from '../recount/count'
import { fetchBundle } from '../recount/download'

/**
 * - `counted`: the ballot is among the published ones, and the whole result adds up.
 * - `doubtful`: the ballot is there, but something else does not add up.
 * - `missing`: the ballot is not there.
 * - `unknown`: there is no bundle yet, no network, or this device cannot count it.
 */
export type Answer = 'counted' | 'doubtful' | 'missing' | 'unknown'

/** Recount a vote on this device, and look for a receipt among its ballots. */
export async function check(vote: string, receipt: string): Promise<Answer> {
  const bundle = await fetchBundle(vote, true)
  const counted =
    bundle && (await count(await bundle.arrayBuffer(), { receipts: [receipt] }, () => {}).catch(() => null))
  if (counted?.kind !== 'counted') return 'unknown'
  const { findings } = counted.recount
  const own = findings.find(each => each.check === 'receipt')
  if (own?.state !== 'agrees') return own?.state === 'differs' ? 'missing' : 'unknown'
  return findings.some(({ state }) => state === 'differs') ? 'doubtful' : 'counted'
}
