import { isObject, UnreadableFile, type Json, type JsonObject } from './json'
import type { Counts, Outcome } from './verdict'

/** A number of votes, by head count and by floor area. The area is 0 in a secret vote. */
export interface Votes {
  heads: number
  area_hundredths_m2: number
}

export interface ElectionOutcome {
  valid: boolean
  decided_by: string
  elected: string[]
  tied: string[]
  vacant: number
  candidates: Record<string, Outcome>
}

/** The totals of one or more ballot boxes. `online` ballots are part of the other figures. */
export interface Subtotal {
  names: string[]
  online: number
  listed: number
  issued: number
  returned: number
  invalid: number
  blank: number
  votes: Record<string, number>
  sheets: string[]
}

interface Candidate {
  code: string
  name: string
  post?: string | null
  write_in?: boolean
  /** The code of the first option that is the same human being. */
  person?: string
}

/** The formats of docs/reference/bundle.md. Roll entries and ballots are validated later, while they are counted. */
export interface Bundle {
  format: string
  district: string
  vote: {
    id: string
    place: string
    mode: string
    question: { title: string; text: string; sha256: string }
    options: string[]
    seats: number
    candidates: Candidate[]
    posts?: { post: string; seats: number }[]
    opened_at: string
    closed_at: string
  }
  rule: JsonObject
  rule_hash: string
  roll: { kind: string; as_of: string; count: number; area_hundredths_m2: number; root: string; leaves: Json[] }
  participated: number
  /** Entitlements whose co-owners contradict each other. They count as absent. */
  quarantined: number
  ballots_count: number
  ballots_root: string
  ballots?: Json[]
  totals: { all: Votes; options: Record<string, Votes>; invalid: Votes }
  /** The numbers that the rule compares. */
  counts: Counts
  outcome: Outcome | ElectionOutcome
  posts?: Record<string, ElectionOutcome>
  boxes?: Subtotal[]
  /** In a vote with boxes: the fewest online ballots that may be counted, and how many were destroyed as too few. */
  online?: { minimum: number; destroyed: number }
  corrections?: JsonObject[]
  /** The public key that verifies `signature`. */
  key: string
  signature: string
}

/** A minimal schema: `[Shape]` is an array, and `{ each }` is a map with any keys. */
type Shape = 'string' | 'number' | 'boolean' | 'object' | { [name: string]: Shape } | [Shape] | { each: Shape }

const VOTES: Shape = { heads: 'number', area_hundredths_m2: 'number' }
const SHAPES = {
  district: 'string',
  vote: {
    id: 'string',
    place: 'string',
    mode: 'string',
    seats: 'number',
    opened_at: 'string',
    closed_at: 'string',
    options: ['string'],
    question: { title: 'string', text: 'string', sha256: 'string' },
    candidates: [{ code: 'string', name: 'string' }],
  },
  rule: 'object',
  rule_hash: 'string',
  roll: { kind: 'string', as_of: 'string', count: 'number', area_hundredths_m2: 'number', root: 'string' },
  participated: 'number',
  quarantined: 'number',
  ballots_count: 'number',
  ballots_root: 'string',
  totals: { all: VOTES, options: { each: VOTES }, invalid: VOTES },
  counts: { each: 'number' },
  outcome: 'object',
  key: 'string',
  signature: 'string',
} as const satisfies Record<string, Shape>

/** What the second format adds, by the field of the bundle in which it stands. */
const ADDED_SHAPES = {
  paper: {
    vote: { posts: [{ post: 'string', seats: 'number' }], candidates: [{ write_in: 'boolean', person: 'string' }] },
  },
  posts: { posts: { each: { elected: ['string'], tied: ['string'], candidates: 'object' } } },
  boxes: {
    boxes: [
      {
        names: ['string'],
        online: 'number',
        listed: 'number',
        issued: 'number',
        returned: 'number',
        invalid: 'number',
        blank: 'number',
        votes: { each: 'number' },
        sheets: ['string'],
      },
    ],
  },
} as const satisfies Record<string, Shape>

export type Field = keyof typeof SHAPES | keyof typeof ADDED_SHAPES
export const FIELDS = [...Object.keys(SHAPES), ...Object.keys(ADDED_SHAPES)] as Field[]

const FIRST_FORMAT = 'qiaotou-vote/1'
const SECOND_FORMAT = 'qiaotou-vote/2'

/** Only the second format has posts and boxes; in the first, fields of these names mean nothing. */
export const isSecondFormat = ({ format }: Bundle): boolean => format === SECOND_FORMAT

/** Return whether a bundle claims that boxes were counted, be their subtotals well formed or not. */
export const hasBoxes = (bundle: Bundle): boolean =>
  isSecondFormat(bundle) && !(Array.isArray(bundle.boxes) && !bundle.boxes.length)

export const subtotalsOf = (bundle: Bundle): Subtotal[] => (isSecondFormat(bundle) ? bundle.boxes! : [])

/** Return how many online ballots were destroyed as too few; 0 if that number is missing or invalid. */
export function countDestroyed(bundle: Bundle): number {
  const number = hasBoxes(bundle) ? bundle.online?.destroyed : 0
  return typeof number === 'number' ? Math.max(number, 0) : 0
}

export interface Post {
  post: string
  seats: number
  options: string[]
}

/** Return the posts, highest first, each with the options that stand for it. */
export function postsOf(bundle: Bundle): Post[] {
  const { posts, candidates } = bundle.vote
  return (isSecondFormat(bundle) ? posts! : []).map(({ post, seats }) => ({
    post,
    seats,
    options: candidates.filter(each => each.post === post).map(({ code }) => code),
  }))
}

/** Validate only the outline of a bundle; each check validates the fields it needs. Throws: UnreadableFile. */
export function toBundle(value: Json): Bundle {
  if (!isObject(value) || (value.format !== FIRST_FORMAT && value.format !== SECOND_FORMAT))
    throw new UnreadableFile('notBundle')
  const { roll, ballots = [], corrections = [] } = value
  if (!isObject(roll) || !Array.isArray(roll.leaves)) throw new UnreadableFile('field', 'roll')
  if (!Array.isArray(ballots)) throw new UnreadableFile('field', 'ballots')
  if (!Array.isArray(corrections) || !corrections.every(isObject)) throw new UnreadableFile('field', 'corrections')
  return value as unknown as Bundle
}

/** Return the path of the first field that is missing or has the wrong type. */
export function findInvalidField(bundle: Bundle, fields: readonly Field[]): string | undefined {
  const shapes: Partial<Record<Field, Shape>> = SHAPES
  const added: Partial<Record<Field, Record<string, Shape>>> = isSecondFormat(bundle) ? ADDED_SHAPES : {}
  return fields
    .flatMap(name => Object.entries(shapes[name] ? { [name]: shapes[name] } : (added[name] ?? {})))
    .map(([name, shape]) => findMismatch((bundle as unknown as JsonObject)[name], shape, name))
    .find(Boolean)
}

/** Return the path of the first value that does not match its shape. */
function findMismatch(value: Json | undefined, shape: Shape, path: string): string | undefined {
  if (shape === 'object') return isObject(value) ? undefined : path
  if (typeof shape === 'string') return typeof value === shape ? undefined : path
  if (Array.isArray(shape)) {
    if (!Array.isArray(value)) return path
    return value.map((item, index) => findMismatch(item, shape[0], `${path}.${index}`)).find(Boolean)
  }
  if (!isObject(value)) return path
  const fields = shape as Record<string, Shape>
  return Object.keys(fields.each ? value : fields)
    .map(name => findMismatch(value[name], fields.each ?? fields[name]!, `${path}.${name}`))
    .find(Boolean)
}

/** Return the signed part of a bundle. It covers roll entries and ballots through their counts and Merkle roots. */
export function signedHead(bundle: Bundle): JsonObject {
  const { signature: _signature, ballots: _ballots, roll, ...others } = bundle
  const { leaves: _leaves, ...summary } = roll
  return { ...others, roll: summary } as unknown as JsonObject
}
