import type { PublicMatter, PublicMatters } from '../../api/types'
import { t } from '../../case/public/words'
import { toCategoryItems } from '../../pickers/items'
import { categories } from '../../session/session'
import { named } from '../../words/words'

interface Group {
  label: string
  options: { value: string; label: string }[]
}

const byLabel = (one: { label: string }, other: { label: string }): number =>
  one.label.localeCompare(other.label, 'zh', { numeric: true })

/** Return the categories that some matters have, and no others, under their places in the tree. */
export function groupCategories(matters: Pick<PublicMatter, 'category'>[], names: PublicMatters['names']): Group[] {
  const codes = new Set(matters.map(each => each.category))
  const items = toCategoryItems(categories.value.filter(({ code }) => codes.has(code)))
  const paths = new Map(items.map(({ key, path }) => [key, path?.join(' › ')]))
  const groups = new Map<string, Group['options']>()
  for (const code of codes) {
    const label = paths.get(code) || t.category
    groups.set(label, [...(groups.get(label) ?? []), { value: code, label: named(names, code) }])
  }
  return [...groups].map(([label, options]) => ({ label, options: options.sort(byLabel) })).sort(byLabel)
}
