import type { ProblemSummary } from '../../../api/types'
import { titleOf } from '../../../case/course'
import { nameOfCode } from '../../../district/names'
import { t } from './words'

export const placeOf = ({ place, grid }: ProblemSummary): string => place || nameOfCode(grid)

export const nameOfProblem = (problem: ProblemSummary): string =>
  `${placeOf(problem)} · ${problem.category ? nameOfCode(problem.category) : titleOf(problem.excerpt)}`

export const countsOf = ({ case_ids, recent, previous }: ProblemSummary): string =>
  t.counts(case_ids.length, recent, previous)
