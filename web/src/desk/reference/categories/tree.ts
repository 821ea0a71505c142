/** Builds the tree of categories from their `parent` fields. */
import type { CategoryView } from '../../../api/types'

type Node = Pick<CategoryView, 'code' | 'parent'>
export interface Placed<T> {
  category: T
  /** The groups above it, from the first level down. */
  groups: T[]
}

/** Return categories in the order of their tree. One whose parent is not among them begins a tree of its own. */
export function sortAsTree<T extends Node>(categories: readonly T[]): Placed<T>[] {
  const codes = new Set(categories.map(each => each.code))
  const sorted = [...categories].sort((a, b) => a.code.localeCompare(b.code, 'en', { numeric: true }))
  const place = (category: T, groups: T[]): Placed<T>[] => [
    { category, groups },
    ...sorted.filter(each => each.parent === category.code).flatMap(each => place(each, [...groups, category])),
  ]
  return sorted.filter(each => !codes.has(each.parent ?? '')).flatMap(each => place(each, []))
}
