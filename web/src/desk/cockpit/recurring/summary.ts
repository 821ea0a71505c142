import type { ProblemSummary } from '../../../api/types'
import { firstSentence } from '../../../case/course'
import { nameOfCode } from '../../../district/names'
import { t } from './words'

export const placeName = ({ place, grid }: ProblemSummary): string => place || nameOfCode(grid)

export const problemTitle = (problem: ProblemSummary): string =>
  `${placeName(problem)} · ${problem.category ? nameOfCode(problem.category) : firstSentence(problem.excerpt)}`

export const formatCounts = ({ case_ids, recent, previous }: ProblemSummary): string =>
  t.counts(case_ids.length, recent, previous)
