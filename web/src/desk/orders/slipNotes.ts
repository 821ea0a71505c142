import { addedOf, type Line } from '../../case/story'
import { t } from './words'

/** A question takes no more of a slip than this, so that its answer has room. */
const LONGEST_QUESTION = 50

export const cut = (whole: string, most: number): string => (whole.length > most ? `${whole.slice(0, most)}…` : whole)

/** Return the additions and answers for a slip, the latest first, each answer after its question. */
export const addedOnSlip = (lines: Line[]): { text: string }[] =>
  addedOf(lines)
    .reverse()
    .map(({ question, text }) => ({ text: question ? t.answered(cut(question, LONGEST_QUESTION), text) : text }))
