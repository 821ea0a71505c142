import type { CategoryView, DepartmentView } from '../api/types'
import { categories } from '../session/session'
import type { FinderItem } from '../ui/finder/item'
import { nameOf } from '../words/words'
import { t } from './words'

type Department = Pick<DepartmentView, 'code' | 'name_zh' | 'name_en' | 'number'>

interface CategoryListing {
  /** If given, each category says which of them leads it. */
  departments?: readonly Department[] | undefined
  /** Offers the groups above the categories too, as a filter does. */
  withGroups?: boolean | undefined
}

/** The group in which an import gathers the built-in categories that stay beside a district's own. */
const REST = 'S-OTHER'

/** Order top groups by their numbers, 2 before 10, with the gathered built-in ones last. */
const compareGroups = (one: string, other: string): number =>
  Number(one === REST) - Number(other === REST) || one.localeCompare(other, 'en', { numeric: true })

/** Return a picker's entries for some categories, each with its place in the tree. */
export function toCategoryItems(
  options: readonly CategoryView[],
  { departments, withGroups }: CategoryListing = {},
): FinderItem[] {
  const byCode = new Map(categories.value.map(each => [each.code, each]))
  const leads = new Map(departments?.map(each => [each.code, nameOf(each)]))
  function groupsAbove({ parent }: CategoryView): CategoryView[] {
    const group = byCode.get(parent ?? '')
    return group ? [...groupsAbove(group), group] : []
  }
  const toItem = (category: CategoryView, hint: string, groups: CategoryView[]): FinderItem => ({
    key: category.code,
    number: category.code,
    name: nameOf(category),
    hint,
    path: groups.map(each => nameOf(each)),
  })
  const leadOf = ({ street_leads, department }: CategoryView): string =>
    departments && street_leads ? t.streetOffice : (leads.get(department ?? '') ?? '')
  const tops = new Map(options.map(each => [each, groupsAbove(each)[0]?.code ?? '']))
  const sorted = [...options].sort((one, other) => compareGroups(tops.get(one)!, tops.get(other)!))
  const groups = withGroups ? [...new Set(sorted.flatMap(groupsAbove))] : []
  return [
    ...groups.map(each => toItem(each, t.wholeGroup, [...groupsAbove(each), each])),
    ...sorted.map(each => toItem(each, leadOf(each), groupsAbove(each))),
  ]
}

/** Return a picker's entries for some departments. Namesakes show their numbers. */
export function toDepartmentItems(departments: readonly Department[]): FinderItem[] {
  const names = departments.map(each => nameOf(each))
  return departments.map(({ code, number }, index) => {
    const name = names[index]!
    const hasNamesake = names.indexOf(name) !== names.lastIndexOf(name)
    return {
      key: code,
      name,
      number: number ?? (hasNamesake ? code : undefined),
      hint: hasNamesake ? (number ?? code) : '',
    }
  })
}
