/** An entry of a searchable list. */
export interface FinderItem {
  key: string
  name: string
  hint: string
  /** The district's own number, by which it is found too. */
  number?: string | undefined
  /** The names of the groups above it, from the first level down. */
  path?: string[]
}

/** Return what a chosen item is called: its name, with its groups or number if another has the same name. */
export function labelItem(items: FinderItem[], key: string): string {
  const item = items.find(each => each.key === key)
  if (!item) return key
  if (!items.some(each => each !== item && each.name === item.name)) return item.name
  return item.path?.length ? [...item.path, item.name].join(' › ') : `${item.name} ${item.number ?? ''}`.trim()
}
