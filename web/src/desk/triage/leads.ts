import { nameOf } from '../../words/words'
import { t } from './words'

interface Department {
  code: string
  name_zh: string
  name_en: string
  removed?: boolean
}

/** List the options for the lead: the `likely` departments, the category's default, then the rest. */
export function leadOptions(
  departments: readonly Department[],
  likely: readonly string[],
): { key: string; name: string; hint: string }[] {
  const all = departments.filter(each => !each.removed).map(each => ({ key: each.code, name: nameOf(each), hint: '' }))
  return [
    ...likely.flatMap(code => all.filter(({ key }) => key === code)).map(each => ({ ...each, hint: t.likelyLead })),
    { key: '', name: t.usualLead, hint: '' },
    ...all.filter(({ key }) => !likely.includes(key)),
  ]
}
