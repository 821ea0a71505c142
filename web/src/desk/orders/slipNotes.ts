import { addedOf, decisiveOf, type Line } from '../../case/story'
import { t } from './words'

/** A question takes no more of a slip than this, so that its answer has room. */
const LONGEST_QUESTION = 50

export const cut = (whole: string, most: number): string => (whole.length > most ? `${whole.slice(0, most)}…` : whole)

/** Return the additions and answers for a slip, the latest first, each answer after its question. */
export const addedOnSlip = (lines: Line[]): { text: string }[] =>
  addedOf(lines)
    .reverse()
    .map(({ question, text }) => ({ text: question ? t.answered(cut(question, LONGEST_QUESTION), text) : text }))

const AUTHORS: Record<string, keyof typeof t.sentBackBy> = { fail_check: 'checker', 'resolution.adopted': 'conference' }

/** Return why the work was sent back, each note with a label that says whose or what it is. */
export function sentBackOnSlip(lines: Line[]): { text: string }[] {
  const line = decisiveOf(lines, 'in_progress')
  if (!line) return []
  const author = t.sentBackBy[AUTHORS[line.step] ?? 'reporter']
  return line.quotes.map(({ label, text }) => ({ text: (label || author) + text }))
}
