import { api } from '../../api/client'
import type { CategoryView, PlaceView, ReferenceChange } from '../../api/types'
import { uuid } from '../../outbox/ids'
import type { Item, Kind } from './data'

/** What the form of an item holds; an empty text is none. */
export interface Fields {
  code: string
  name_zh: string
  name_en: string
  tier: string
  parent: string
  successor: string
  kind: string
  department: string
  urgency: string
  limit: string
  small: boolean
  photos: boolean
  closed: boolean
}

const PATHS = {
  category: '/reference/categories',
  department: '/reference/departments',
  place: '/reference/places',
} as const
const SENT: Record<Kind, (keyof Fields)[]> = {
  category: ['name_zh', 'name_en', 'kind', 'department', 'urgency', 'limit', 'small', 'photos', 'closed'],
  department: ['name_zh', 'name_en'],
  place: ['tier', 'parent', 'name_zh', 'name_en', 'successor', 'closed'],
}
const EMPTY: Fields = {
  code: '',
  name_zh: '',
  name_en: '',
  tier: 'grid',
  parent: '',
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
  const { code, name_zh, name_en } = item.value
  const { tier, parent } = item.value as PlaceView
  const { kind, department, urgency, limit, small, photos } = item.value as CategoryView
  return {
    ...EMPTY,
    code,
    name_zh,
    name_en,
    tier: tier ?? '',
    parent: parent ?? '',
    kind: kind ?? '',
    department: department ?? '',
    urgency: urgency ?? '',
    limit: limit ?? '',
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
  const changed = SENT[kind].filter(name =>
    before ? fields[name] !== '' && fields[name] !== before[name] : fields[name],
  )
  return Object.fromEntries(changed.map(name => [name, fields[name]]))
}

/** Send the change of one item. Throws: Problem, Unreachable. */
export const send = (kind: Kind, code: string, on: string, changed: Partial<Fields>): Promise<ReferenceChange> =>
  api.post(PATHS[kind], { key: uuid(), body: { ...changed, code, on } })
