import type { CaseView, EvidenceFile } from '../api/types'
import { t } from './words'

export interface Group {
  label: string
  files: EvidenceFile[]
}

const STAGES = ['report', 'result', 'check']

/** Return whether a file came with a merged report; a department gets those among the main case's. */
export const isOfMerged = (file: EvidenceFile, view?: CaseView | null): boolean =>
  !!view?.merged_count && file.stage === 'report' && !view.evidence.some(each => each.media_id === file.media_id)

/** Return a case's files in the order of its story. After a rework, a label names its cycle, and says if a photo is an old one. */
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
  const repeats = (file: EvidenceFile): boolean =>
    file.stage === 'result' &&
    file.kind === 'photo' &&
    files.some(other => other.sha256 === file.sha256 && other.stage === 'result' && other.cycle < file.cycle)
  return [...groups].map(([label, each]) => ({
    label: each.some(repeats) ? `${label} · ${t.sameAsBefore}` : label,
    files: each,
  }))
}
