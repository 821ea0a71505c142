import { callerId } from '../../../api/call'
import type { VoteView } from '../../../api/types'
import { erase, loadLocal, localKeys, saveLocal } from '../../../storage/store'

/** An entered slip that the server has not confirmed yet, as stored on the device. See `SlipLine` for the fields. */
export interface UnsentSlip {
  key: string
  resolves: boolean
  body: { number?: number; entitlement_id?: string; choice: string[]; scan_sha256: string }
}

const storagePrefix = ({ vote_id }: VoteView): string => `slip ${callerId()} ${vote_id} `

/** Access the clerk's unsent slips on this device. A recount changes the prefix, which excludes earlier entries. */
export function unsentSlips(vote: VoteView) {
  const recounts = vote.steps.filter(({ step }) => step === 'recount').length
  const prefix = `${storagePrefix(vote)}${recounts} `
  return {
    save: (slip: UnsentSlip): Promise<void> => saveLocal(prefix + slip.key, slip),
    remove: (key: string): Promise<void> => saveLocal(prefix + key, undefined),
    async all(): Promise<UnsentSlip[]> {
      const slips = await Promise.all((await localKeys(prefix)).map(name => loadLocal<UnsentSlip>(name)))
      return slips.flatMap(slip => slip ?? [])
    },
  }
}

/** Delete a vote's unsent slips, once it has been counted. */
export const eraseUnsent = async (vote: VoteView): Promise<void> => erase([], await localKeys(storagePrefix(vote)))
