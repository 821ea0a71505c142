import { extractAdditions, findExplainingEvent, type TimelineLine } from '../../case/timeline'
import { t } from './words'

/** A question is cut to this length on the printed order, to leave room for its answer. */
const MAX_QUESTION_LENGTH = 50

export const truncate = (text: string, maxLength: number): string =>
  text.length > maxLength ? `${text.slice(0, maxLength)}…` : text

/** Return the additions and answers for a printed order, the latest first, each answer after its question. */
export const additionNotes = (lines: TimelineLine[]): { text: string }[] =>
  extractAdditions(lines)
    .reverse()
    .map(({ question, text }) => ({
      text: question ? t.answered(truncate(question, MAX_QUESTION_LENGTH), text) : text,
    }))

const AUTHOR_BY_STEP: Record<string, keyof typeof t.sentBackBy> = {
  fail_check: 'checker',
  'resolution.adopted': 'conference',
}

/** Return the reasons why the work was sent back, each prefixed with its label or author. */
export function reworkNotes(lines: TimelineLine[]): { text: string }[] {
  const line = findExplainingEvent(lines, 'in_progress')
  if (!line) return []
  const author = t.sentBackBy[AUTHOR_BY_STEP[line.step] ?? 'reporter']
  return line.quotes.map(({ label, text }) => ({ text: (label || author) + text }))
}
