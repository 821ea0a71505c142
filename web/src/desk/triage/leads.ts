import type { CategoryView, TriageItem } from '../../api/types'
import { toDepartmentItems } from '../../pickers/items'
import type { FinderItem } from '../../ui/finder/item'
import { t } from './words'

interface Department {
  code: string
  name_zh: string
  name_en: string
  removed?: boolean
  number?: string
}

/** The guidance centre's code. If it is a category's department, the dispatcher chooses the lead. */
const CENTRE = 'DDC'

/**
 * Return the department that would lead a report of a category: the one suggested for the report, or the category's.
 * If that is none or the centre, return the one `learned` from dispatchers' earlier choices, if any.
 */
export function findUsualLead(
  category: Pick<CategoryView, 'code' | 'department'>,
  report: Pick<TriageItem, 'suggestions'> | undefined,
  learned: Record<string, string> = {},
): string | undefined {
  const lead = report?.suggestions?.find(each => each.category === category.code)?.lead ?? category.department
  return lead && lead !== CENTRE ? lead : learned[category.code]
}

/** List the options for the lead: the `likely` departments, the category's default if it `hasUsual`, then the rest. */
export function leadOptions(
  departments: readonly Department[],
  likely: readonly string[],
  hasUsual = true,
): FinderItem[] {
  const all = toDepartmentItems(departments.filter(each => !each.removed))
  return [
    ...likely
      .flatMap(code => all.filter(({ key }) => key === code))
      .map(each => ({ ...each, hint: `${each.hint} ${t.likelyLead}`.trim() })),
    ...(hasUsual ? [{ key: '', name: t.usualLead, hint: '' }] : []),
    ...all.filter(({ key }) => !likely.includes(key)),
  ]
}
