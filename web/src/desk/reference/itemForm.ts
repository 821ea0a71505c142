import type { CategoryView, Flag, PlaceView, Procedure, Purpose } from '../../api/types'
import { inChinese } from '../../words/words'
import { formatLimit, type Item, type Kind } from './data'

/** The values of an item's form. An empty string means "not set". */
export interface Fields {
  name_zh: string
  name_en: string
  tier: string
  parent: string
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
  /** The code that the district gives a new category. */
  code: string
  /** A category only gathers others. */
  group: boolean
  /** Whether a renamed category is the same matter; empty until somebody says. */
  meaning: '' | 'same' | 'other'
  procedure: Procedure | ''
  purposes: Purpose[]
  flags: Flag[]
  resembles: string
  street_leads: boolean
}

// What a category has and a group lacks.
const TASK: (keyof Fields)[] = [
  'kind',
  'department',
  'urgency',
  'limit',
  'small',
  'photos',
  'street_leads',
  'procedure',
  'purposes',
  'flags',
  'resembles',
]
const CLEARABLE: (keyof Fields)[] = ['number', 'resembles']
const FIELDS_BY_KIND: Record<Kind, (keyof Fields)[]> = {
  category: ['parent', 'name_zh', 'name_en', 'closed'],
  department: ['name_zh', 'name_en', 'number'],
  place: ['tier', 'parent', 'name_zh', 'name_en', 'number', 'successor', 'closed'],
}
const EMPTY: Fields = {
  name_zh: '',
  name_en: '',
  tier: 'grid',
  parent: '',
  number: '',
  successor: '',
  kind: '',
  department: '',
  urgency: '',
  limit: '',
  small: false,
  photos: false,
  closed: false,
  code: '',
  group: false,
  meaning: '',
  procedure: '',
  purposes: [],
  flags: [],
  resembles: '',
  street_leads: false,
}

/** Return a time limit as it is typed in the page's language. */
export const toLimitText = (limit: string): string => (inChinese() ? formatLimit(limit) : limit)

export function toFormFields(item?: Item): Fields {
  if (!item) return { ...EMPTY, purposes: [], flags: [] }
  const { name_zh, name_en } = item.value
  const { tier, parent, number } = item.value as PlaceView
  const { kind, department, urgency, limit, small, photos, traits, street_leads } = item.value as CategoryView
  return {
    ...EMPTY,
    name_zh,
    // A missing English name is stored as a copy of the Chinese one.
    name_en: name_en === name_zh ? '' : name_en,
    number: number ?? '',
    tier: tier ?? '',
    parent: parent ?? '',
    kind: kind ?? '',
    department: department ?? '',
    urgency: urgency ?? '',
    limit: toLimitText(limit ?? ''),
    small: !!small,
    photos: !!photos,
    closed: item.isClosed,
    group: item.kind === 'category' && !department,
    procedure: (department && traits?.procedure) || '',
    purposes: [...(traits?.purposes ?? [])],
    flags: [...(traits?.flags ?? [])],
    resembles: traits?.resembles ?? '',
    street_leads: !!street_leads,
  }
}

/** Return the fields to send. Unchanged ones are omitted, so that they do not override scheduled changes. */
export function changedFields(kind: Kind, item: Item | undefined, fields: Fields): object {
  const before = item && toFormFields(item)
  return kind === 'category' ? changedCategory(before, fields) : pickChanged(FIELDS_BY_KIND[kind], before, fields)
}

function changedCategory(before: Fields | undefined, typed: Fields): object {
  const fields = { ...typed, name_zh: typed.name_zh.trim(), group: typed.group || !typed.parent }
  const isRenamed = !!before && fields.name_zh !== before.name_zh
  const isRedefined = !!before && ((isRenamed && fields.meaning === 'other') || fields.group !== before.group)
  const task = fields.group ? [] : TASK
  // A new meaning inherits nothing, so all of it is sent.
  const whole = Object.fromEntries(task.map(name => [name, fields[name]]))
  return {
    ...pickChanged(FIELDS_BY_KIND.category, before, fields),
    ...(before && !isRedefined ? pickChanged(task, before, fields) : { ...whole, group: fields.group }),
    // Without a parent, the server would read one from a code of four digits.
    ...(fields.parent !== before?.parent && { parent: fields.parent }),
    ...(isRedefined && { closed: fields.closed, ...(fields.name_en && { name_en: fields.name_en }) }),
    ...(isRenamed && { new_meaning: isRedefined }),
  }
}

function pickChanged(names: (keyof Fields)[], before: Fields | undefined, fields: Fields): Partial<Fields> {
  const toText = (value: Fields[keyof Fields]) => [value].flat().sort().join()
  const changed = names.filter(name => {
    if (!before) return !!fields[name]
    return toText(fields[name]) !== toText(before[name]) && (fields[name] !== '' || CLEARABLE.includes(name))
  })
  return Object.fromEntries(changed.map(name => [name, fields[name]]))
}
