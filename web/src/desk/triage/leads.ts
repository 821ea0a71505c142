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

/** List the options for the lead: the `likely` departments, the category's default, then the rest. */
export function leadOptions(departments: readonly Department[], likely: readonly string[]): FinderItem[] {
  const all = toDepartmentItems(departments.filter(each => !each.removed))
  return [
    ...likely
      .flatMap(code => all.filter(({ key }) => key === code))
      .map(each => ({ ...each, hint: `${each.hint} ${t.likelyLead}`.trim() })),
    { key: '', name: t.usualLead, hint: '' },
    ...all.filter(({ key }) => !likely.includes(key)),
  ]
}
