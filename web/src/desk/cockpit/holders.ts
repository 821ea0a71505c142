import type { Overview } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { currentCasesUrl } from './links'
import { t } from './words'

/** A department, or a step outside departments, where cases are waiting. */
export interface Holder {
  name: string
  cases: number
  /** The URL of the table that lists these cases. */
  path: string
}

/** At these steps a case waits for the guidance centre, or for a check or return visit. */
const STEPS_WITHOUT_DEPARTMENT = [1, 4]

/** Break down the overdue cases, or those due today, by holder, largest first. */
export function countByHolder(overview: Overview, due: 'late' | 'today'): Holder[] {
  const departments = overview.departments.map(({ group, [due]: cases }) => ({
    name: nameOfCode(group),
    cases,
    path: currentCasesUrl({ department: group, due }),
  }))
  const others = overview.steps
    .filter(({ step }) => STEPS_WITHOUT_DEPARTMENT.includes(step))
    .map(({ step, [due]: cases }) => ({
      name: t.stepIs(step),
      cases,
      path: currentCasesUrl({ step, due }),
    }))
  return [...departments, ...others].filter(({ cases }) => cases).sort((a, b) => b.cases - a.cases)
}
