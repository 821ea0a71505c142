import type { CategoryView, PlaceView } from '../../api/types'
import { inChinese } from '../../words/words'
import { formatLimit, type Item, type Kind } from './data'

/** The values of an item's form. An empty string means "not set". */
export interface Fields {
  name_zh: string
  name_en: string
  tier: string
  parent: string
  street: string
  /** The district's own number of a place or a department. */
  number: string
  successor: string
  /** A category's kind of case, not the item's `Kind`. */
  kind: string
  department: string
  urgency: string
  /** A category's time limit, such as `3wd` for three working days. */
  limit: string
  small: boolean
  photos: boolean
  closed: boolean
}

const FIELDS_BY_KIND: Record<Kind, (keyof Fields)[]> = {
  category: ['parent', 'name_zh', 'name_en', 'kind', 'department', 'urgency', 'limit', 'small', 'photos', 'closed'],
  department: ['name_zh', 'name_en', 'number'],
  place: ['tier', 'parent', 'name_zh', 'name_en', 'street', 'number', 'successor', 'closed'],
}
const EMPTY: Fields = {
  name_zh: '',
  name_en: '',
  tier: 'grid',
  parent: '',
  street: '',
  number: '',
  successor: '',
  kind: '',
  department: '',
  urgency: '',
  limit: '',
  small: false,
  photos: false,
  closed: false,
}

export function toFormFields(item?: Item): Fields {
  if (!item) return { ...EMPTY }
  const { name_zh, name_en } = item.value
  const { tier, parent, street, number } = item.value as PlaceView
  const { kind, department, urgency, limit, small, photos } = item.value as CategoryView
  return {
    ...EMPTY,
    name_zh,
    // A missing English name is stored as a copy of the Chinese one.
    name_en: name_en === name_zh ? '' : name_en,
    street: street ?? '',
    number: number ?? '',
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

/** Return the fields to send. Unchanged ones are omitted, so that they do not override scheduled changes. */
export function changedFields(kind: Kind, item: Item | undefined, fields: Fields): Partial<Fields> {
  const before = item && toFormFields(item)
  const changed = FIELDS_BY_KIND[kind].filter(name => {
    if (!before) return !!fields[name]
    // Only the street and the number can be cleared.
    return fields[name] !== before[name] && (fields[name] !== '' || name === 'street' || name === 'number')
  })
  return Object.fromEntries(changed.map(name => [name, fields[name]]))
}
