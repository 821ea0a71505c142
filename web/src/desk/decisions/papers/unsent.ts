import { callerId } from '../../../api/call'
import type { VoteView } from '../../../api/types'
import { erase, loadLocal, localKeys, saveLocal } from '../../../storage/store'

/** A typed slip that the system has not answered yet. */
export interface UnsentSlip {
  key: string
  resolves: boolean
  body: { number?: number; entitlement_id?: string; choice: string[]; scan_sha256: string }
}

const prefixOf = ({ vote_id }: VoteView): string => `slip ${callerId()} ${vote_id} `

/** A clerk's unsent slips on this device. Those typed before a recount are no part of it. */
export function unsentSlips(vote: VoteView) {
  const prefix = `${prefixOf(vote)}${vote.steps.filter(({ step }) => step === 'recount').length} `
  return {
    save: (slip: UnsentSlip): Promise<void> => saveLocal(prefix + slip.key, slip),
    remove: (key: string): Promise<void> => saveLocal(prefix + key, undefined),
    async all(): Promise<UnsentSlip[]> {
      const found = await Promise.all((await localKeys(prefix)).map(name => loadLocal<UnsentSlip>(name)))
      return found.flatMap(each => each ?? [])
    },
  }
}

/** Delete what is left of a vote that has been counted. */
export const eraseUnsent = async (vote: VoteView): Promise<void> => erase([], await localKeys(prefixOf(vote)))
