import * as ed25519 from '@noble/ed25519'
import { sha512 } from '@noble/hashes/sha2.js'
import { encodeWithPrefix } from './hashes'
import type { Json } from './json'

ed25519.hashes.sha512 = sha512

const HEAD_PREFIX = 4
const HEX = /^(?:[0-9a-f]{2})*$/
const hexToBytes = (text: string): Uint8Array => Uint8Array.from(text.match(/../g) ?? [], pair => parseInt(pair, 16))

/** Verify the Ed25519 signature of a bundle head. Signature and key are in hex. */
export function isSignatureValid(head: Json, signature: string, key: string): boolean {
  if (!HEX.test(signature) || !HEX.test(key)) return false
  try {
    return ed25519.verify(hexToBytes(signature), encodeWithPrefix(HEAD_PREFIX, head), hexToBytes(key), {
      zip215: false,
    })
  } catch {
    return false // Wrong length, or not a point on the curve.
  }
}
