import { formatLimit } from './data'
import type { CategoryView, PlaceView } from '../../api/types'
import { inChinese } from '../../words/words'
import { type Item, type Kind } from './data'

/** What the form of an item holds; an empty text is none. */
export interface Fields {
  name_zh: string
  name_en: string
  tier: string
  parent: string
  street: string
  successor: string
  kind: string
  department: string
  urgency: string
  limit: string
  small: boolean
  photos: boolean
  closed: boolean
}

const SENT: Record<Kind, (keyof Fields)[]> = {
  category: ['parent', 'name_zh', 'name_en', 'kind', 'department', 'urgency', 'limit', 'small', 'photos', 'closed'],
  department: ['name_zh', 'name_en'],
  place: ['tier', 'parent', 'name_zh', 'name_en', 'street', 'successor', 'closed'],
}
const EMPTY: Fields = {
  name_zh: '',
  name_en: '',
  tier: 'grid',
  parent: '',
  street: '',
  successor: '',
  kind: '',
  department: '',
  urgency: '',
  limit: '',
  small: false,
  photos: false,
  closed: false,
}

/** Return an item as its form shows it; without one, an empty form. */
export function fieldsOf(item?: Item): Fields {
  if (!item) return { ...EMPTY }
  const { name_zh, name_en } = item.value
  const { tier, parent, street } = item.value as PlaceView
  const { kind, department, urgency, limit, small, photos } = item.value as CategoryView
  return {
    ...EMPTY,
    name_zh,
    // What has no English name goes by its Chinese one.
    name_en: name_en === name_zh ? '' : name_en,
    street: street ?? '',
    tier: tier ?? '',
    parent: parent ?? '',
    kind: kind ?? '',
    department: department ?? '',
    urgency: urgency ?? '',
    limit: inChinese() ? formatLimit(limit ?? '') : (limit ?? ''),
    small: !!small,
    photos: !!photos,
    closed: item.isClosed,
  }
}

/**
 * Return what has to be sent: all of a new item, else only what differs. Whatever is left out stays as it is, also in
 * changes that are planned for later.
 */
export function differences(kind: Kind, item: Item | undefined, fields: Fields): Partial<Fields> {
  const before = item && fieldsOf(item)
  const changed = SENT[kind].filter(name => {
    if (!before) return !!fields[name]
    // Only the street can be cleared.
    return fields[name] !== before[name] && (fields[name] !== '' || name === 'street')
  })
  return Object.fromEntries(changed.map(name => [name, fields[name]]))
}
