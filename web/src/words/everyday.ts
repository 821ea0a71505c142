/** What people call the matters of each category. The list is that from which the dispatcher's suggestions begin. */
import list from '../../../services/intake/suggestion/words.toml?raw'

interface Category {
  code: string
  name_zh: string
  name_en: string
}

const SAMPLES = new Map([...list.matchAll(/^(\w+) = "(.*)"/gm)].map(([, code, said]) => [code!, said!.split(' ')]))
/** What fits less than this share of the best is left out. */
const LEAST_SHARE = 0.25

/** Return the pairs of Chinese characters in a text, and the beginnings of its English words. */
function partsOf(text: string): Set<string> {
  const pairs = [...text.matchAll(/(?=(\p{Script=Han}{2}))/gu)].map(([, pair]) => pair!)
  const stems = text.toLowerCase().match(/\b(?!with|ther|that|this|from)[a-z]{4}/g) ?? []
  return new Set([...pairs, ...stems])
}

/** Of two words that contain what is typed, the shorter fits a little better: 鸡 is 养鸡, not 臭鸡蛋味. */
const overlapOf = (word: string, typed: string): number =>
  Math.min(word.length, typed.length) + (word.length > typed.length ? typed.length / word.length : 1) / 10

/** Return the codes of the categories that fit a word or a sentence, best first. The text stays on the device. */
export function likely(text: string, categories: Category[]): string[] {
  const typed = text.trim()
  if (!typed) return []
  const known = categories.map(({ code, name_zh, name_en }) => {
    const said = [name_zh, ...(SAMPLES.get(code) ?? [])]
    return { code, said, parts: partsOf([...said, name_en].join(' ')) }
  })
  // A part that many categories have says little about any of them.
  const weights = [...partsOf(typed)].map(
    part => [part, 1 / known.filter(each => each.parts.has(part)).length] as const,
  )
  const scored = known.map(({ code, said, parts }) => ({
    code,
    score:
      weights.reduce((sum, [part, weight]) => sum + (parts.has(part) ? weight : 0), 0) +
      said
        .filter(word => typed.includes(word) || word.includes(typed))
        .reduce((sum, word) => sum + overlapOf(word, typed), 0),
  }))
  const best = Math.max(...scored.map(({ score }) => score))
  return scored
    .filter(({ score }) => score > best * LEAST_SHARE)
    .sort((one, other) => other.score - one.score)
    .map(({ code }) => code)
}
