import type { EvidenceFile } from '../api/types'
import { t } from './words'

export interface Group {
  label: string
  files: EvidenceFile[]
}

const STAGES = ['report', 'result', 'check']

/** Return a case's files in the order of its story. After a rework, a label names its cycle too. */
export function groupsOf(files: EvidenceFile[]): Group[] {
  const cycleOf = ({ stage, cycle }: EvidenceFile): number => (stage === 'report' ? 0 : cycle)
  const hasCycles = files.some(file => cycleOf(file) > 1)
  const sorted = files
    .filter(({ url }) => url)
    .sort((one, other) => cycleOf(one) - cycleOf(other) || STAGES.indexOf(one.stage) - STAGES.indexOf(other.stage))
  const groups = new Map<string, EvidenceFile[]>()
  for (const file of sorted) {
    const label = [t.stages[file.stage], hasCycles && cycleOf(file) && t.cycle(file.cycle)].filter(Boolean).join(' · ')
    groups.set(label, [...(groups.get(label) ?? []), file])
  }
  return [...groups].map(([label, each]) => ({ label, files: each }))
}
