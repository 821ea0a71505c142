import type { FinderItem } from './item'

export interface Group {
  /** Unique, even among groups with the same name. */
  id: string
  name: string
}

/** A line of the list. An item that stands outside the tree has no `depth`, and shows its path instead. */
export interface Row<Item> {
  item?: Item
  group?: Group
  depth?: number
}

/** Return the items under the headings of their groups. Only the groups that are open list what they hold. */
export function listTree<Item extends FinderItem>(
  items: Item[],
  isOpen: (id: string) => boolean,
  depth = 0,
): Row<Item>[] {
  const own: Row<Item>[] = []
  const groups = new Map<string, Item[]>()
  for (const item of items) {
    const name = item.path?.[depth]
    if (name === undefined) own.push({ item, depth })
    else groups.set(name, [...(groups.get(name) ?? []), item])
  }
  const below = [...groups].flatMap(([name, members]) => {
    const id = members[0]!.path!.slice(0, depth + 1).join('\n')
    return [{ group: { id, name }, depth }, ...(isOpen(id) ? listTree(members, isOpen, depth + 1) : [])]
  })
  return [...own, ...below]
}
