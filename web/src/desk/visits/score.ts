import { t } from './words'

/** Such low scores are rare for a solved case, and staff cannot change a rating. */
const MAX_DOUBTFUL_SCORE = 2

/** Return whether a score is meant, after asking `question` about a low one. */
export const confirmScore = (score: number, question: (score: string) => string): boolean =>
  score > MAX_DOUBTFUL_SCORE || confirm(question(t.scores[score - 1]!))
