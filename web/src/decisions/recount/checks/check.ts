import type { Bundle } from '../bundle'

export const CHECKS = [
  'signature',
  'key',
  'board',
  'vote',
  'question',
  'rule',
  'roll',
  'ballots',
  'tally',
  'outcome',
  'corrections',
  'earlier',
  'receipt',
] as const
export type CheckName = (typeof CHECKS)[number]

/** What a check found. `why` is a name in the words of this page, `what` are the things and numbers that it is about. */
export interface Finding {
  check: CheckName
  state: 'agrees' | 'differs' | 'skipped'
  why: string
  what: string[]
}

/** What the reader knows from elsewhere: from the notice board, or from their own receipt. */
export interface Known {
  key?: string
  root?: string
  digest?: string
  rollRoot?: string
  ruleHash?: string
  /** Receipts, or the files in which they were kept. */
  receipts?: string[]
  /** Digests of earlier bundles of this vote. */
  earlier?: string[]
}

/** The first fault that a check finds; nothing if all agrees. Of two values, the found one comes first, then the stated one. */
export type Fault = readonly [why: string, ...what: (string | number)[]] | undefined

export type HeadCheck = (bundle: Bundle) => Fault
