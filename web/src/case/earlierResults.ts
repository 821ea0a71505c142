import type { InjectionKey } from 'vue'
import type { EvidenceFile } from '../api/types'

/** The files that were handed in as results before the cycle of the open order. */
export const EARLIER_RESULTS: InjectionKey<() => EvidenceFile[]> = Symbol()

export const resultsBefore = (cycle: number, files: EvidenceFile[]): EvidenceFile[] =>
  files.filter(file => file.stage === 'result' && file.cycle < cycle)
