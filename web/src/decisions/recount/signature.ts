import * as ed25519 from '@noble/ed25519'
import { sha512 } from '@noble/hashes/sha2.js'
import { prefixed } from './hashes'
import type { Json } from './json'

ed25519.hashes.sha512 = sha512

const HEAD = 4
const HEX = /^(?:[0-9a-f]{2})*$/
const unhex = (text: string): Uint8Array => Uint8Array.from(text.match(/../g) ?? [], pair => parseInt(pair, 16))

/** Whether a key has signed a head. Both are hex. */
export function isSigned(head: Json, signature: string, key: string): boolean {
  if (!HEX.test(signature) || !HEX.test(key)) return false
  try {
    return ed25519.verify(unhex(signature), prefixed(HEAD, head), unhex(key), { zip215: false })
  } catch {
    return false // of another length, or not a point of the curve
  }
}
