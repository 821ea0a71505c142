import { toTimestamp } from '../time/calendar'
import type { Faults, Problem } from '../api/call'
import type { AgendaItem, CaseView, Evidence, OrderView, Point, WorkItem } from '../api/types'
import forms from './forms.json'

/** What can be asked of somebody. */
export type Kind =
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

export interface Field {
  /** `contact.at` is a field within another. */
  name: string
  kind: Kind
  required?: boolean
  values?: string[]
  least?: number
  most?: number
}

export interface Form {
  path: string
  /** What the body always has. */
  fixed?: Record<string, string | boolean | string[]>
  fields: Field[]
}

/** A case, an order or a vote, with what its reader may do; or a meeting, which has no versions. */
export type View = { [Name in keyof ViewFields]?: ViewFields[Name] | undefined }
type ViewFields = Pick<
  CaseView,
  'version' | 'case_id' | 'lead' | 'text' | 'address' | 'answer' | 'additions' | 'household'
> &
  Pick<OrderView, 'order_id' | 'department' | 'parts' | 'cycle'> &
  Pick<AgendaItem, 'meeting_id' | 'item_id'> &
  Pick<Evidence, 'media_id'> &
  OfVote & {
    state: string
    actions: { step: string; needs?: string[]; most_days?: number | null; working_days?: boolean }[]
  }

interface OfVote {
  vote_id: string
  hearing_id: string
  assembly_id: string
  point_id: string
  topic_id: string
  opinion_id: string
  objection_id: string
  /** Who was present at a hearing, by the id of the registration. */
  seats: { id: string; name: string }[]
  /** The rules that fit a vote. */
  rules: string[]
  /** What the form begins with. */
  given: Answers
  /** What the form does not ask, because it was chosen on the page. */
  fixed: Record<string, string | boolean | string[]>
}

export type Answer = string | string[] | number | boolean | Point | WorkItem[] | null
export type Answers = Record<string, Answer>

/** Return whether a category is being corrected after the department has answered: the departments then stay. */
export const keepsDepartments = (step: string, { state = '' }: View): boolean =>
  step === 'correct_category' && ['answered', 'checked', 'awaiting_conference'].includes(state)

export const formOf = (step: string): Form | undefined => (forms as Record<string, Form>)[step]

/** A draft is named after the first of these ids that its view has. */
const DRAFT_ID_FIELDS = ['order_id', 'case_id', 'item_id', 'meeting_id', 'objection_id', 'opinion_id', 'point_id', 'assembly_id', 'vote_id', 'hearing_id', 'topic_id'] as const

export const draftTitle = (step: string, view: View): string =>
  `step ${step} ${DRAFT_ID_FIELDS.map(name => view[name]).find(Boolean) ?? ''}`

/** The fields by which a need of `actions` is met, the usual one first. Others have the need's own name. */
const MEETS: Record<string, string[]> = {
  text: ['text', 'reason', 'question'],
  photo: ['evidence'],
  document: ['evidence'],
  file: ['evidence'],
  point: ['point', 'afar_reason'],
  place: ['address', 'building', 'grid', 'point'],
  contact: ['contact.channel'],
}
/** What a refusal is about, as `actions` would name it. */
const ABOUT: Record<string, string> = {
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

/** What leads on; of these, one at most is offered in each state. */
const USUAL = [
  'classify',
  'pass_check',
  'record_satisfied',
  'archive',
  'answer_question',
  'sign',
  'complete',
  'complete_part',
  'redirect',
  'grant_extension',
  'grant_suspension',
]

/** Return the step that most of those who open a case or an order now have come for. */
export const usualStep = ({ actions = [] }: Pick<View, 'actions'>): string | undefined =>
  USUAL.find(usual => actions.some(({ step }) => step === usual))

/** A clerk calls nearly always. */
const USUAL_CHANNEL = 'phone'

export function emptyAnswer({ name, kind, values }: Field): Answer {
  if (name === 'channel' && values?.includes(USUAL_CHANNEL)) return USUAL_CHANNEL
  if (['departments', 'communities', 'work'].includes(kind)) return []
  return ['flag', 'number', 'point'].includes(kind) ? null : ''
}

const isEmpty = (answer: Answer | undefined): boolean =>
  answer === null ||
  answer === undefined ||
  (typeof answer === 'string' && !answer.trim()) ||
  (Array.isArray(answer) && !answer.length)

/** Return the names of the fields of which at least one is needed, need by need. */
export function neededIn(form: Form, needs: string[]): string[][] {
  // Without a time, it is now.
  const asked = form.fields.filter(({ kind }) => kind !== 'moment')
  const names = asked.map(({ name }) => name)
  const asksForFiles = needs.some(need => MEETS[need]?.[0] === 'evidence')
  const met = needs.map(need => {
    const ways = [...(MEETS[need] ?? [need]), ...(need === 'text' && !asksForFiles ? ['evidence'] : [])]
    return ways.filter(name => names.includes(name))
  })
  const required = asked.filter(({ required }) => required).map(({ name }) => [name])
  return [...required, ...met].filter(({ length }) => length)
}

/** Return which field a refusal is about; nothing if it is about the whole. */
export function fieldOf(form: Form, { code, faults }: Problem): string | undefined {
  const names = form.fields.map(({ name }) => name)
  const named = Object.keys(faults).find(name => names.includes(name))
  const about = ABOUT[code] ?? (code === 'evidence_missing' ? faults.missing : undefined)
  return named ?? (about ? (MEETS[about] ?? [about]).find(name => names.includes(name)) : undefined)
}

/** Return what is wrong with the answers so far, by field: what is missing, and texts that say too little. */
export function faultsOf(
  form: Form,
  needs: string[],
  given: Answers,
  files: string[],
  texts: { needed: string; needsFile: string; atLeast: (n: number) => string },
): Faults {
  const has = (name: string) => files.includes(name) || !isEmpty(given[name])
  const errors: Faults = {}
  for (const names of neededIn(form, needs))
    if (!names.some(has)) errors[names[0]!] = names[0] === 'evidence' ? texts.needsFile : texts.needed
  for (const { name, kind, least = 0 } of form.fields) {
    const isTooShort = kind === 'text' && has(name) && String(given[name]).trim().length < least
    if (isTooShort) errors[name] = texts.atLeast(least)
  }
  return errors
}

/** Return the address of a step, with the ids of the view and what the form asks for it. */
export const addressOf = ({ path }: Form, view: View, given: Answers): string =>
  path.replace(/{(\w+)}/g, (_, name: string) =>
    encodeURIComponent(String((name.endsWith('_id') && view[name as keyof View]) || given[name])),
  )

/** Return the body of a request. What is left out is not sent; a time that is left out is now. */
export function bodyOf(
  { path, fixed, fields }: Form,
  given: Answers,
  files: Record<string, string[]>,
  submittedAt: string,
): Record<string, unknown> {
  const body: Record<string, unknown> = { ...fixed }
  for (const { name, kind } of fields) {
    if (path.includes(`{${name}}`)) continue
    let answer = kind === 'files' ? files[name] : given[name]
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

/** Return the first item of work that lacks something, counted from one, and what it lacks. */
export function lackOfWork(items: WorkItem[]): [number, 'text' | 'grid' | 'category'] | undefined {
  for (const [at, item] of items.entries()) {
    const part = (['text', 'grid', 'category'] as const).find(name => isEmpty(item[name]))
    if (part) return [at + 1, part]
  }
  return undefined
}
