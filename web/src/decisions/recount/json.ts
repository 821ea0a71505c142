/* eslint-disable no-control-regex -- JSON's grammar names the control characters. */
// A strict JSON parser. `JSON.parse` silently accepts duplicate keys and rounds large numbers.

export type Json = null | boolean | number | string | Json[] | JsonObject
export interface JsonObject {
  [name: string]: Json
}

/** A malformed file. `why` is a message key in `words.ts`; `where` is a field path or a position. */
export class UnreadableFile extends Error {
  constructor(
    readonly why: string,
    readonly where = '',
  ) {
    super(`${why} ${where}`)
  }
}

const MAX_DEPTH = 64
/** Keys must be ASCII: other characters sort differently by code point and by UTF-16 unit, which changes hashes. */
const ASCII = /^[\x00-\x7f]*$/
const SPACE = /[ \t\n\r]*/y
/** The fast path, for strings without escapes. */
const PLAIN_STRING = /\x22[^\x22\\\u0000-\u001f]*\x22/y
const ESCAPED_STRING = /\x22(?:[^\x22\\\u0000-\u001f]|\\(?:[\x22\\/bfnrt]|u[0-9a-fA-F]{4}))*\x22/y
const INTEGER = /-?(?:0|[1-9][0-9]*)(?![0-9.eE])/y
const LITERALS = { t: ['true', true], f: ['false', false], n: ['null', null] } as const
const LONE_SURROGATE = /[\ud800-\udfff]/u // With the `u` flag, complete pairs do not match.

export const hasOwn = (object: object, name: string): boolean => Object.prototype.hasOwnProperty.call(object, name)

export const isObject = (value: Json | undefined): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Parse UTF-8 JSON, rejecting duplicate keys and non-integers. Throws: UnreadableFile. */
export function parse(bytes: Uint8Array): Json {
  let text: string
  try {
    text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch {
    throw new UnreadableFile('notText')
  }
  return new Parser(text).readDocument()
}

class Parser {
  private position = 0

  constructor(private readonly text: string) {}

  readDocument(): Json {
    const value = this.readValue(0)
    if (this.position < this.text.length) this.fail()
    return value
  }

  private fail(why = 'notJson'): never {
    throw new UnreadableFile(why, String(this.position + 1))
  }

  private match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.position
    if (!pattern.test(this.text)) return undefined
    const begin = this.position
    this.position = pattern.lastIndex
    return this.text.slice(begin, this.position)
  }

  private skipWhitespace(): void {
    SPACE.lastIndex = this.position
    SPACE.test(this.text)
    this.position = SPACE.lastIndex
  }

  /** Skip a character if it comes next, and return whether it did. */
  private consume(character: string): boolean {
    this.skipWhitespace()
    if (this.text[this.position] !== character) return false
    this.position += 1
    return true
  }

  private readValue(depth: number): Json {
    if (depth > MAX_DEPTH) this.fail()
    this.skipWhitespace()
    const value = this.readUnpaddedValue(depth)
    this.skipWhitespace()
    return value
  }

  private readUnpaddedValue(depth: number): Json {
    const character = this.text[this.position]
    if (character === '{') return this.readObject(depth)
    if (character === '[') return this.readArray(depth)
    return character === '"' ? this.readString() : this.readLiteralOrInteger(character)
  }

  private readObject(depth: number): JsonObject {
    const result: JsonObject = {}
    this.position += 1
    if (this.consume('}')) return result
    do {
      this.skipWhitespace()
      const name = this.readString()
      if (!ASCII.test(name)) this.fail('name')
      if (hasOwn(result, name)) this.fail('twice')
      if (!this.consume(':')) this.fail()
      const value = this.readValue(depth + 1)
      // Assigning this one name would change the object's prototype instead.
      if (name === '__proto__') Object.defineProperty(result, name, { value, enumerable: true })
      else result[name] = value
    } while (this.consume(','))
    if (!this.consume('}')) this.fail()
    return result
  }

  private readArray(depth: number): Json[] {
    const result: Json[] = []
    this.position += 1
    if (this.consume(']')) return result
    do result.push(this.readValue(depth + 1))
    while (this.consume(','))
    if (!this.consume(']')) this.fail()
    return result
  }

  private readString(): string {
    const plain = this.match(PLAIN_STRING)
    if (plain !== undefined) return plain.slice(1, -1)
    const escaped = this.match(ESCAPED_STRING)
    if (escaped === undefined) this.fail()
    const value = JSON.parse(escaped) as string
    if (LONE_SURROGATE.test(value)) this.fail()
    return value
  }

  private readLiteralOrInteger(character: string | undefined): Json {
    const word = LITERALS[character as keyof typeof LITERALS]
    if (word && this.text.startsWith(word[0], this.position)) {
      this.position += word[0].length
      return word[1]
    }
    const digits = this.match(INTEGER)
    if (digits === undefined) this.fail(/[-0-9]/.test(character ?? '') ? 'notWhole' : 'notJson')
    const value = Number(digits)
    if (!Number.isSafeInteger(value) || digits === '-0') this.fail('notWhole')
    return value
  }
}
