/** Suggests categories from everyday words, using the same word list as the server. */
import list from '../../../services/intake/suggestion/words.toml?raw'

interface Category {
  code: string
  name_zh: string
  name_en: string
}

const PHRASES_BY_CATEGORY = new Map(
  [...list.matchAll(/^(\w+) = "(.*)"/gm)].map(([, code, phrases]) => [code!, phrases!.split(' ')]),
)
/** Categories that score below this share of the best are dropped. */
const MIN_SCORE_RATIO = 0.25

/** Return the pairs of Chinese characters in a text, and the beginnings of its English words. */
function tokenize(text: string): Set<string> {
  const pairs = [...text.matchAll(/(?=(\p{Script=Han}{2}))/gu)].map(([, pair]) => pair!)
  const stems = text.toLowerCase().match(/\b(?!with|ther|that|this|from)[a-z]{4}/g) ?? []
  return new Set([...pairs, ...stems])
}

/** Score a match by its shared length. The shorter word wins a tie: 鸡 is 养鸡, not 臭鸡蛋味. */
const overlapScore = (word: string, typed: string): number =>
  Math.min(word.length, typed.length) + (word.length > typed.length ? typed.length / word.length : 1) / 10

/** Return the codes of the categories that fit a word or a sentence, best first. The text stays on the device. */
export function rankCategories(text: string, categories: Category[]): string[] {
  const typed = text.trim()
  if (!typed) return []
  const candidates = categories.map(({ code, name_zh, name_en }) => {
    const phrases = [name_zh, ...(PHRASES_BY_CATEGORY.get(code) ?? [])]
    return { code, phrases, tokens: tokenize([...phrases, name_en].join(' ')) }
  })
  // A token that many categories have says little about any of them.
  const weights = [...tokenize(typed)].map(
    token => [token, 1 / candidates.filter(each => each.tokens.has(token)).length] as const,
  )
  const scored = candidates.map(({ code, phrases, tokens }) => ({
    code,
    score:
      weights.reduce((sum, [token, weight]) => sum + (tokens.has(token) ? weight : 0), 0) +
      phrases
        .filter(word => typed.includes(word) || word.includes(typed))
        .reduce((sum, word) => sum + overlapScore(word, typed), 0),
  }))
  const best = Math.max(...scored.map(({ score }) => score))
  return scored
    .filter(({ score }) => score > best * MIN_SCORE_RATIO)
    .sort((one, other) => other.score - one.score)
    .map(({ code }) => code)
}
