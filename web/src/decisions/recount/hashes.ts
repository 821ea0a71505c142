import { sha256 } from '@noble/hashes/sha2.js'
import type { Json } from './json'

const LEAF_PREFIX = 0
const NODE_PREFIX = 1
const HASH_BYTES = 32

const encoder = new TextEncoder()
const HEX_BY_BYTE = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'))

export function hex(bytes: Uint8Array): string {
  let text = ''
  for (const byte of bytes) text += HEX_BY_BYTE[byte]
  return text
}

/** Serialise as canonical JSON (RFC 8785): keys sorted by UTF-16 code unit, no whitespace. */
export function canonicalJson(value: Json): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join()}]`
  const names = Object.keys(value).sort()
  return `{${names.map(name => `${JSON.stringify(name)}:${canonicalJson(value[name]!)}`).join()}}`
}

/** Encode a value's canonical JSON after a domain separation byte. */
export function encodeWithPrefix(prefix: number, value: Json): Uint8Array {
  const text = encoder.encode(canonicalJson(value))
  const bytes = new Uint8Array(text.length + 1)
  bytes[0] = prefix
  bytes.set(text, 1)
  return bytes
}

/** SHA-256 of a value's canonical JSON. */
export const hashJson = (value: Json): string => hex(sha256(encoder.encode(canonicalJson(value))))

/** The leaf hash of RFC 6962, section 2.1. A ballot's is its receipt; a bundle head's is its digest. */
export const leafHash = (value: Json): Uint8Array => sha256(encodeWithPrefix(LEAF_PREFIX, value))

/** Computes an RFC 6962 root incrementally, merging subtrees of equal height as leaves are added. */
export class MerkleTree {
  private readonly subtrees: { height: number; hash: Uint8Array }[] = []

  add(hash: Uint8Array): void {
    let joined = { height: 0, hash }
    while (this.subtrees[this.subtrees.length - 1]?.height === joined.height)
      joined = { height: joined.height + 1, hash: nodeHash(this.subtrees.pop()!.hash, joined.hash) }
    this.subtrees.push(joined)
  }

  root(): string {
    const hashes = this.subtrees.map(({ hash }) => hash)
    if (!hashes.length) return hex(sha256(new Uint8Array()))
    return hex(hashes.reduceRight((right, left) => nodeHash(left, right)))
  }
}

function nodeHash(left: Uint8Array, right: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(1 + 2 * HASH_BYTES)
  bytes[0] = NODE_PREFIX
  bytes.set(left, 1)
  bytes.set(right, 1 + HASH_BYTES)
  return sha256(bytes)
}
