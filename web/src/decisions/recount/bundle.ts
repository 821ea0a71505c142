import { has, isObject, Unreadable, type Json, type JsonObject } from './json'
import type { Counts, Outcome } from './verdict'

export interface Votes {
  heads: number
  area_hundredths_m2: number
}

export interface Elected {
  valid: boolean
  decided_by: string
  elected: string[]
  tied: string[]
  vacant: number
  candidates: Record<string, Outcome>
}

/** What docs/reference/bundle.md describes. The entries of the two lists are looked at one by one, when they are counted. */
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
  quarantined: number
  ballots_count: number
  ballots_root: string
  ballots?: Json[]
  totals: { all: Votes; options: Record<string, Votes>; invalid: Votes }
  counts: Counts
  outcome: Outcome | Elected
  corrections?: JsonObject[]
  key: string
  signature: string
}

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

/** Return a file as a bundle, if it is one at all: its checks find what else is missing. Throws: Unreadable. */
export function bundleOf(value: Json): Bundle {
  if (!isObject(value) || value.format !== 'qiaotou-vote/1') throw new Unreadable('notBundle')
  const { roll, ballots = [], corrections = [] } = value
  if (!isObject(roll) || !Array.isArray(roll.leaves)) throw new Unreadable('field', 'roll')
  if (!Array.isArray(ballots)) throw new Unreadable('field', 'ballots')
  if (!Array.isArray(corrections) || !corrections.every(isObject)) throw new Unreadable('field', 'corrections')
  return value as unknown as Bundle
}

/** The first of these fields that is missing or of another kind, as its path. */
export function misfit(bundle: Bundle, fields: readonly Field[]): string | undefined {
  for (const name of fields) {
    const found = unlike((bundle as unknown as JsonObject)[name], SHAPES[name], name)
    if (found) return found
  }
  return undefined
}

function unlike(value: Json | undefined, shape: Shape, where: string): string | undefined {
  if (typeof shape === 'string')
    return (shape === 'object' ? isObject(value) : typeof value === shape) ? undefined : where
  const isList = Array.isArray(shape)
  if (value === undefined || (isList ? !Array.isArray(value) : !isObject(value))) return where
  const names = Object.keys(isList || has(shape, 'each') ? (value as JsonObject) : shape)
  const shapeOf = (name: string): Shape =>
    isList ? shape[0] : ((shape as { each?: Shape }).each ?? (shape as Record<string, Shape>)[name]!)
  const inside = names.map(name =>
    unlike(has(value as JsonObject, name) ? (value as JsonObject)[name] : undefined, shapeOf(name), `${where}.${name}`),
  )
  return inside.find(found => found)
}

/** What is signed: all but the signature and the two long lists, whose number and root it contains. */
export function headOf(bundle: Bundle): JsonObject {
  const { signature: _signature, ballots: _ballots, roll, ...others } = bundle
  const { leaves: _leaves, ...summary } = roll
  return { ...others, roll: summary } as unknown as JsonObject
}
