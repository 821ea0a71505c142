import type { Faults, Problem } from '../api/call'
import type { AgendaItem, CaseView, Evidence, OrderView, Point, WorkItem } from '../api/types'
import type { Readers } from '../forms/field'
import { toTimestamp } from '../time/calendar'
import forms from './forms.json'

/** Dates: `day` is today or later, `past` today or earlier. Times: `moment` is up to now, `ahead` from now on. */
export type FieldKind =
  | 'category'
  | 'department'
  | 'departments'
  | 'communities'
  | 'grid'
  | 'building'
  | 'case'
  | 'media'
  | 'choice'
  | 'flag'
  | 'number'
  | 'text'
  | 'line'
  | 'day'
  | 'past'
  | 'moment'
  | 'ahead'
  | 'point'
  | 'files'
  | 'place'
  | 'subject'
  | 'topic'
  | 'rule'
  | 'work'
  | 'seat'

export interface FieldSchema {
  /** A dot marks a nested field: `contact.at`. */
  name: string
  kind: FieldKind
  required?: boolean
  /** The options of a `choice`. */
  values?: string[]
  /** `least` and `most` are inclusive limits of a number, or of a text's length. */
  least?: number
  most?: number
  readers?: Readers
}

export interface FormSchema {
  path: string
  /** Constant values of the request body. */
  fixed?: Record<string, string | boolean | string[]>
  fields: FieldSchema[]
}

/** The object that a step acts on: a case, an order, a decision or a meeting. */
export type StepSubject = { [Name in keyof ViewFields]?: ViewFields[Name] | undefined }
type ViewFields = Pick<
  CaseView,
  | 'version'
  | 'case_id'
  | 'incident_id'
  | 'lead'
  | 'text'
  | 'address'
  | 'answer'
  | 'additions'
  | 'household'
  | 'category'
  | 'restriction'
  | 'written'
> &
  Pick<OrderView, 'order_id' | 'department' | 'parts' | 'cycle' | 'draft' | 'needs_approval'> &
  Pick<AgendaItem, 'meeting_id' | 'item_id'> &
  Pick<Evidence, 'media_id'> &
  ExtraViewFields & {
    state: string
    actions: { step: string; needs?: string[]; most_days?: number | null; working_days?: boolean }[]
  }

/** The grids and the topic of a decision. They give the default grid of the tasks that follow from it. */
export interface Concerns {
  grids?: (string | null | undefined)[]
  topic_id?: string | null | undefined
}

interface ExtraViewFields {
  /** An order's case. */
  case: CaseView | null
  vote_id: string
  hearing_id: string
  assembly_id: string
  point_id: string
  topic_id: string
  opinion_id: string
  objection_id: string
  /** A hearing's attendees, by registration id. */
  seats: { id: string; name: string }[]
  /** The codes of the decision rules that a vote may use. */
  rules: string[]
  concerns: Concerns
  /** The form's initial values. */
  given: StepValues
  /** Values that the page supplies. They are sent without showing their fields. */
  fixed: Record<string, string | boolean | string[]>
}

export type FieldValue = string | string[] | number | boolean | Point | WorkItem[] | null
export type StepValues = Record<string, FieldValue>

/** Return whether a category is being corrected after the department has answered: the departments then stay. */
export const keepsDepartments = (step: string, { state = '' }: StepSubject): boolean =>
  step === 'correct_category' && ['answered', 'checked', 'awaiting_conference'].includes(state)

/** Return whether a change of handling leads to a written answer. A result that awaits its check is not one yet. */
export const turnsWritten = ({ written, state }: StepSubject): boolean => !written || state === 'answered'

export const findFormSchema = (step: string): FormSchema | undefined => (forms as Record<string, FormSchema>)[step]

/** A draft is named after the first of these ids that its view has. */
const DRAFT_ID_FIELDS = [
  'order_id',
  'case_id',
  'item_id',
  'meeting_id',
  'objection_id',
  'opinion_id',
  'point_id',
  'assembly_id',
  'vote_id',
  'hearing_id',
  'topic_id',
] as const

export const stepDraftName = (step: string, view: StepSubject): string =>
  `step ${step} ${DRAFT_ID_FIELDS.map(name => view[name]).find(Boolean) ?? ''}`

/** The fields that satisfy each of an action's `needs`, the preferred one first. Other needs name their field. */
const FIELDS_BY_NEED: Record<string, string[]> = {
  text: ['text', 'reason', 'question'],
  photo: ['evidence'],
  document: ['evidence'],
  file: ['evidence'],
  point: ['point', 'afar_reason'],
  place: ['address', 'building', 'grid', 'point'],
  contact: ['contact.channel'],
}
const NEED_BY_ERROR_CODE: Record<string, string> = {
  text_too_short: 'text',
  text_too_long: 'text',
  unknown_category: 'category',
  unknown_department: 'department',
  unknown_grid: 'grid',
  too_far_away: 'point',
  occurred_in_future: 'at',
  master_not_open: 'master',
  same_case: 'master',
  review_too_far: 'review_on',
  too_many_days: 'days',
  unknown_media: 'file',
}

/** The steps that move a case forward. Each state offers at most one. */
const PRIMARY_STEPS = [
  'classify',
  'pass_check',
  'record_satisfied',
  'archive',
  'answer_question',
  'sign',
  'complete',
  'complete_part',
  'answer_for_unit',
  'redirect',
  'grant_extension',
  'grant_suspension',
]

/** Return the step to show as the primary action, if any. */
export const primaryStep = ({ actions = [] }: Pick<StepSubject, 'actions'>): string | undefined =>
  PRIMARY_STEPS.find(primary => actions.some(({ step }) => step === primary))

/** Clerks nearly always follow up by phone. */
const DEFAULT_CHANNEL = 'phone'

export function defaultValue({ name, kind, values }: FieldSchema): FieldValue {
  if (name === 'channel' && values?.includes(DEFAULT_CHANNEL)) return DEFAULT_CHANNEL
  if (['departments', 'communities', 'work'].includes(kind)) return []
  return ['flag', 'number', 'point'].includes(kind) ? null : ''
}

const isEmpty = (answer: FieldValue | undefined): boolean =>
  answer === null ||
  answer === undefined ||
  (typeof answer === 'string' && !answer.trim()) ||
  (Array.isArray(answer) && !answer.length)

/** Return groups of field names. At least one field in each group must be filled in. */
export function requiredGroups(schema: FormSchema, needs: string[]): string[][] {
  // A time is never required: it defaults to now.
  const candidates = schema.fields.filter(({ kind }) => kind !== 'moment')
  const names = candidates.map(({ name }) => name)
  const asksForFiles = needs.some(need => FIELDS_BY_NEED[need]?.[0] === 'evidence')
  const neededGroups = needs.map(need => {
    const alternatives = [
      ...(FIELDS_BY_NEED[need] ?? [need]),
      ...(need === 'text' && !asksForFiles ? ['evidence'] : []),
    ]
    return alternatives.filter(name => names.includes(name))
  })
  const required = candidates.filter(({ required }) => required).map(({ name }) => [name])
  return [...required, ...neededGroups].filter(({ length }) => length)
}

/** Return the name of the field that a server error concerns, if any. */
export function findErrorField(schema: FormSchema, { code, faults }: Problem): string | undefined {
  const names = schema.fields.map(({ name }) => name)
  const named = Object.keys(faults).find(name => names.includes(name))
  if (named) return named
  const need = NEED_BY_ERROR_CODE[code] ?? (code === 'evidence_missing' ? faults.missing : undefined)
  if (!need) return undefined
  const candidates = FIELDS_BY_NEED[need] ?? [need]
  return candidates.find(name => names.includes(name))
}

/** Return an error message for each field that is missing or too short. */
export function validateFields(
  schema: FormSchema,
  needs: string[],
  values: StepValues,
  fieldsWithFiles: string[],
  messages: { needed: string; needsFile: string; atLeast: (n: number) => string },
): Faults {
  const isFilled = (name: string) => fieldsWithFiles.includes(name) || !isEmpty(values[name])
  const errors: Faults = {}
  for (const names of requiredGroups(schema, needs))
    if (!names.some(isFilled)) errors[names[0]!] = names[0] === 'evidence' ? messages.needsFile : messages.needed
  for (const { name, kind, least = 0 } of schema.fields) {
    const isTooShort = kind === 'text' && isFilled(name) && String(values[name]).trim().length < least
    if (isTooShort) errors[name] = messages.atLeast(least)
  }
  return errors
}

/** Fill in the placeholders of a step's path from the view's ids and the form's values. */
export const buildPath = ({ path }: FormSchema, view: StepSubject, values: StepValues): string =>
  path.replace(/{(\w+)}/g, (_, name: string) =>
    encodeURIComponent(String((name.endsWith('_id') && view[name as keyof StepSubject]) || values[name])),
  )

/** Build the request body. Empty fields are omitted, and an empty time defaults to `submittedAt`. */
export function buildBody(
  { path, fixed, fields }: FormSchema,
  values: StepValues,
  files: Record<string, string[]>,
  submittedAt: string,
): Record<string, unknown> {
  const body: Record<string, unknown> = { ...fixed }
  for (const { name, kind } of fields) {
    if (path.includes(`{${name}}`)) continue
    let answer = kind === 'files' ? files[name] : values[name]
    if (answer && ['moment', 'ahead'].includes(kind)) answer = toTimestamp(answer as string)
    else if (kind === 'moment') answer = submittedAt
    if (isEmpty(answer)) continue
    const [outer, inner] = name.split('.') as [string, string?]
    const value = typeof answer === 'string' ? answer.trim() : answer
    if (inner) body[outer] = { ...(body[outer] as object), [inner]: value }
    else body[outer] = value
  }
  return body
}

/** Return the number (from 1) of the first incomplete task, and its empty field. */
export function findIncompleteTask(items: WorkItem[]): [number, 'text' | 'grid' | 'category'] | undefined {
  for (const [index, item] of items.entries()) {
    const emptyField = (['text', 'grid', 'category'] as const).find(name => isEmpty(item[name]))
    if (emptyField) return [index + 1, emptyField]
  }
  return undefined
}
