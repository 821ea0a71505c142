import { recountInWorker } from '../recount/count'
import { fetchBundle } from '../recount/download'

/**
 * - `counted`: the ballot is among the published ones, and the whole result adds up.
 * - `countedWithBoxes`: the same, but of the paper ballots only the sums could be checked.
 * - `doubtful`: the ballot is there, but something else does not add up.
 * - `missing`: the ballot is not there.
 * - `inSubtotal`: the online ballots were added to a subtotal for secrecy, so none can be looked up.
 * - `destroyed`: too few voted online, so no online ballot was counted.
 * - `unknown`: there is no bundle yet, no network, or this device cannot count it.
 */
export type ReceiptStatus =
  'counted' | 'countedWithBoxes' | 'doubtful' | 'missing' | 'inSubtotal' | 'destroyed' | 'unknown'

/** Recount a vote on this device, and look for a receipt among its ballots. */
export async function verifyReceipt(voteId: string, receipt: string): Promise<ReceiptStatus> {
  const isSignedIn = true
  const bundle = await fetchBundle(voteId, isSignedIn)
  const result =
    bundle && (await recountInWorker(await bundle.arrayBuffer(), { receipts: [receipt] }, () => {}).catch(() => null))
  if (result?.kind !== 'counted') return 'unknown'
  const { findings } = result.recount
  const receiptFinding = findings.find(finding => finding.check === 'receipt')
  if (receiptFinding?.why === 'inSubtotal' || receiptFinding?.why === 'destroyed') return receiptFinding.why
  if (receiptFinding?.state !== 'agrees') return receiptFinding?.state === 'differs' ? 'missing' : 'unknown'
  if (findings.some(({ state }) => state === 'differs')) return 'doubtful'
  return findings.some(({ check }) => check === 'boxes') ? 'countedWithBoxes' : 'counted'
}
