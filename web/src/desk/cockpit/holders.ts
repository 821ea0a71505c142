import type { Overview } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { casesNow } from './details'
import { t } from './words'

/** Who has to act on what is late, or due today. */
export interface Holder {
  name: string
  cases: number
  path: string
}

/** What no department has waits for the guidance centre, or for a check or a return visit. */
const APART = [1, 4]

/** Return who has how much of it, those with most first; together they have all. */
export function holdersOf(overview: Overview, due: 'late' | 'today'): Holder[] {
  const departments = overview.departments.map(({ group, [due]: cases }) => ({
    name: nameOfCode(group),
    cases,
    path: casesNow({ department: group, due }),
  }))
  const others = overview.steps
    .filter(({ step }) => APART.includes(step))
    .map(({ step, [due]: cases }) => ({
      name: t.stepIs(step),
      cases,
      path: casesNow({ step, due }),
    }))
  return [...departments, ...others].filter(({ cases }) => cases).sort((one, other) => other.cases - one.cases)
}
