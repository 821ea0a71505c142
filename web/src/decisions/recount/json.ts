/* eslint-disable no-control-regex -- JSON's grammar names the control characters. */
/** Strict JSON: JSON.parse takes the last of two equal names and rounds large numbers, and nobody would notice. */
export type Json = null | boolean | number | string | Json[] | JsonObject
export interface JsonObject {
  [name: string]: Json
}

/** A file is not what it should be. `why` is a name in the words of this page, `where` a path or position in the file. */
export class Unreadable extends Error {
  constructor(
    readonly why: string,
    readonly where = '',
  ) {
    super(`${why} ${where}`)
  }
}

const DEEPEST = 64
/** Others sort differently by characters and by UTF-16 units, and the order of names is part of every hash. */
const ASCII = /^[\x00-\x7f]*$/
const SPACE = /[ \t\n\r]*/y
/** Most strings have nothing to unescape, and are cut out of the text as they are. */
const PLAIN = /\x22[^\x22\\\u0000-\u001f]*\x22/y
const ESCAPED = /\x22(?:[^\x22\\\u0000-\u001f]|\\(?:[\x22\\/bfnrt]|u[0-9a-fA-F]{4}))*\x22/y
const WHOLE = /-?(?:0|[1-9][0-9]*)(?![0-9.eE])/y
const WORDS = { t: ['true', true], f: ['false', false], n: ['null', null] } as const
const LONE = /[\ud800-\udfff]/u // with this flag, only half of a pair

export const has = (object: object, name: string): boolean => Object.prototype.hasOwnProperty.call(object, name)

export const isObject = (value: Json | undefined): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Read a UTF-8 file without duplicate names and fractions. Throws: Unreadable. */
export function parse(bytes: Uint8Array): Json {
  let text: string
  try {
    text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch {
    throw new Unreadable('notText')
  }
  return new Reader(text).whole()
}

class Reader {
  private at = 0

  constructor(private readonly text: string) {}

  whole(): Json {
    const value = this.value(0)
    if (this.at < this.text.length) this.refuse()
    return value
  }

  private refuse(why = 'notJson'): never {
    throw new Unreadable(why, String(this.at + 1))
  }

  private match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at
    if (!pattern.test(this.text)) return undefined
    const begin = this.at
    this.at = pattern.lastIndex
    return this.text.slice(begin, this.at)
  }

  private skip(): void {
    SPACE.lastIndex = this.at
    SPACE.test(this.text)
    this.at = SPACE.lastIndex
  }

  /** Go past a sign if it comes next. */
  private next(sign: string): boolean {
    this.skip()
    if (this.text[this.at] !== sign) return false
    this.at += 1
    return true
  }

  private value(depth: number): Json {
    if (depth > DEEPEST) this.refuse()
    this.skip()
    const sign = this.text[this.at]
    const value =
      sign === '{'
        ? this.object(depth)
        : sign === '['
          ? this.list(depth)
          : sign === '"'
            ? this.string()
            : this.other(sign)
    this.skip()
    return value
  }

  private object(depth: number): JsonObject {
    const found: JsonObject = {}
    this.at += 1
    if (this.next('}')) return found
    do {
      this.skip()
      const name = this.string()
      if (!ASCII.test(name)) this.refuse('name')
      if (has(found, name)) this.refuse('twice')
      if (!this.next(':')) this.refuse()
      const value = this.value(depth + 1)
      // Assigning this one name would change the object's prototype instead.
      if (name === '__proto__') Object.defineProperty(found, name, { value, enumerable: true })
      else found[name] = value
    } while (this.next(','))
    if (!this.next('}')) this.refuse()
    return found
  }

  private list(depth: number): Json[] {
    const found: Json[] = []
    this.at += 1
    if (this.next(']')) return found
    do found.push(this.value(depth + 1))
    while (this.next(','))
    if (!this.next(']')) this.refuse()
    return found
  }

  private string(): string {
    const plain = this.match(PLAIN)
    if (plain !== undefined) return plain.slice(1, -1)
    const escaped = this.match(ESCAPED)
    if (escaped === undefined) this.refuse()
    const value = JSON.parse(escaped) as string
    if (LONE.test(value)) this.refuse()
    return value
  }

  private other(sign: string | undefined): Json {
    const word = WORDS[sign as keyof typeof WORDS]
    if (word && this.text.startsWith(word[0], this.at)) {
      this.at += word[0].length
      return word[1]
    }
    const digits = this.match(WHOLE)
    if (digits === undefined) this.refuse(/[-0-9]/.test(sign ?? '') ? 'notWhole' : 'notJson')
    const value = Number(digits)
    if (!Number.isSafeInteger(value) || digits === '-0') this.refuse('notWhole')
    return value
  }
}
