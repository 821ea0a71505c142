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

/** The format of docs/reference/bundle.md. Roll entries and ballots are validated later, while they are counted. */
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
    candidates: { code: string; name: string }[]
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
  corrections?: JsonObject[]
  /** The public key that verifies `signature`. */
  key: string
  signature: string
}

/** A minimal schema: `[Shape]` is an array, and `{ each }` is a map with any keys. */
type Shape = 'string' | 'number' | 'object' | { [name: string]: Shape } | [Shape] | { each: Shape }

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

export type Field = keyof typeof SHAPES
export const FIELDS = Object.keys(SHAPES) as Field[]

/** Validate only the outline of a bundle; each check validates the fields it needs. Throws: UnreadableFile. */
export function toBundle(value: Json): Bundle {
  if (!isObject(value) || value.format !== 'qiaotou-vote/1') throw new UnreadableFile('notBundle')
  const { roll, ballots = [], corrections = [] } = value
  if (!isObject(roll) || !Array.isArray(roll.leaves)) throw new UnreadableFile('field', 'roll')
  if (!Array.isArray(ballots)) throw new UnreadableFile('field', 'ballots')
  if (!Array.isArray(corrections) || !corrections.every(isObject)) throw new UnreadableFile('field', 'corrections')
  return value as unknown as Bundle
}

/** Return the path of the first field that is missing or has the wrong type. */
export function findInvalidField(bundle: Bundle, fields: readonly Field[]): string | undefined {
  for (const name of fields) {
    const path = findMismatch((bundle as unknown as JsonObject)[name], SHAPES[name], name)
    if (path) return path
  }
  return undefined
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
