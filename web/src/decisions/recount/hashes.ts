import { sha256 } from '@noble/hashes/sha2.js'
import type { Json } from './json'

const LEAF = 0
const NODE = 1
const HASH_BYTES = 32

const encoder = new TextEncoder()
const PAIRS = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'))

export function hex(bytes: Uint8Array): string {
  let text = ''
  for (const byte of bytes) text += PAIRS[byte]
  return text
}

/** Write a value as RFC 8785 does: names in the order of their UTF-16 units, no spaces. */
export function canonical(value: Json): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  if (Array.isArray(value)) return `[${value.map(canonical).join()}]`
  const names = Object.keys(value).sort()
  return `{${names.map(name => `${JSON.stringify(name)}:${canonical(value[name]!)}`).join()}}`
}

/** A value's canonical JSON after a byte that says what is hashed or signed. */
export function prefixed(kind: number, value: Json): Uint8Array {
  const text = encoder.encode(canonical(value))
  const bytes = new Uint8Array(text.length + 1)
  bytes[0] = kind
  bytes.set(text, 1)
  return bytes
}

/** SHA-256 of a value's canonical JSON. */
export const hashOf = (value: Json): string => hex(sha256(encoder.encode(canonical(value))))

/** The hash of a leaf of RFC 6962, section 2.1: of a ballot it is the receipt, of a head the digest. */
export const leafHash = (value: Json): Uint8Array => sha256(prefixed(LEAF, value))

/** The tree hash of RFC 6962 for leaves that come one after another: whole subtrees are joined as soon as they are there. */
export class Tree {
  private readonly whole: { height: number; hash: Uint8Array }[] = []

  add(hash: Uint8Array): void {
    let joined = { height: 0, hash }
    while (this.whole[this.whole.length - 1]?.height === joined.height)
      joined = { height: joined.height + 1, hash: join(this.whole.pop()!.hash, joined.hash) }
    this.whole.push(joined)
  }

  root(): string {
    const hashes = this.whole.map(({ hash }) => hash)
    if (!hashes.length) return hex(sha256(new Uint8Array()))
    return hex(hashes.reduceRight((right, left) => join(left, right)))
  }
}

function join(left: Uint8Array, right: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(1 + 2 * HASH_BYTES)
  bytes[0] = NODE
  bytes.set(left, 1)
  bytes.set(right, 1 + HASH_BYTES)
  return sha256(bytes)
}
