/** Suggests categories from everyday words, using the same word list as the server. */
import list from '../../../services/sample_words.toml?raw'

interface Category {
  code: string
  name_zh: string
  name_en: string
  traits?: { resembles?: string | null }
}

const PHRASES_BY_CATEGORY = new Map(
  [...list.matchAll(/^(\w+) = "(.*)"/gm)].map(([, code, phrases]) => [code!, phrases!.split(' ')]),
)
/** Return the sample words of the standard category that a category resembles. Its own code says nothing. */
const phrasesOf = ({ traits }: Category): string[] => PHRASES_BY_CATEGORY.get(traits?.resembles ?? '') ?? []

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
  const candidates = categories.map(category => {
    const { code, name_zh, name_en } = category
    const phrases = [name_zh, ...phrasesOf(category)]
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

/**
 * From this share up, a guess is right at least four times in five on real calls and letters; just below, it is not.
 * Measure again when the words or the model change: docs/developer/benchmarks.md, "Real texts".
 */
export const LEAST_OFFERED_SHARE = 0.8

// The model is that of a cell which has learned nothing: `from_samples` in services/intake/suggestion/linear.py.

/** People name their matter early, so only so many characters are read. */
const OPENING_SPAN = 300
/** The softmax scale of the cosines. It is tuned so that a guess's share is about its chance of being right. */
const SHARPNESS = 25

type Vector = Map<string, number>

/** Count a text's letters and pairs of letters. */
function countFeatures(text: string): Vector {
  const counts: Vector = new Map()
  for (const run of text
    .slice(0, OPENING_SPAN)
    .toLowerCase()
    .match(/\p{L}+/gu) ?? []) {
    const letters = [...run]
    const pairs = letters.slice(1).map((letter, index) => letters[index] + letter)
    for (const feature of [...letters, ...pairs]) counts.set(feature, (counts.get(feature) ?? 0) + 1)
  }
  return counts
}

/** Return the TF-IDF vector of the known features, scaled to length 1. */
function weigh(counts: Vector, rarities: Vector): Vector {
  const known = [...counts].filter(([feature]) => rarities.has(feature))
  const values = known.map(([feature, times]) => (1 + Math.log(times)) * rarities.get(feature)!)
  const length = Math.hypot(...values)
  return new Map(known.map(([feature], index) => [feature, values[index]! / length]))
}

function buildModel(categories: Category[]): { rarities: Vector; samples: Vector[] } {
  const counts = categories.map(category =>
    countFeatures([...new Set([category.name_zh, ...phrasesOf(category)])].join(' ')),
  )
  const uses: Vector = new Map()
  for (const feature of counts.flatMap(each => [...each.keys()])) uses.set(feature, (uses.get(feature) ?? 0) + 1)
  const rarities = new Map([...uses].map(([feature, n]) => [feature, 1 + Math.log((1 + counts.length) / (1 + n))]))
  return { rarities, samples: counts.map(each => weigh(each, rarities)) }
}

const models = new WeakMap<Category[], ReturnType<typeof buildModel>>()

/** Return the share of a name's pairs of characters that a text has. */
function measureNaming(name: string, text: string): number {
  const pairs = [...tokenize(name)]
  return pairs.filter(pair => text.includes(pair)).length / (pairs.length || 1)
}

/** Return the category whose name best matches a text, if the text has at least half of that name. */
function findNamed(text: string, kin: Category[]): Category | undefined {
  const [first, second] = kin
    .map(category => ({ category, share: measureNaming(category.name_zh, text) }))
    .sort((one, other) => other.share - one.share)
  return first && first.share >= 0.5 && first.share > (second?.share ?? 0) ? first.category : undefined
}

/** Return the likeliest category of a report with its share of the odds, or null if no word points to any. */
export function guessCategory(text: string, categories: Category[]): { code: string; share: number } | null {
  if (!models.has(categories)) models.set(categories, buildModel(categories))
  const { rarities, samples } = models.get(categories)!
  const typed = [...weigh(countFeatures(text), rarities)]
  if (!typed.length) return null
  const cosines = samples.map(sample => typed.reduce((sum, [key, value]) => sum + value * (sample.get(key) ?? 0), 0))
  const best = Math.max(...cosines)
  const likeliest = categories[cosines.indexOf(best)]!
  // Categories that resemble the same standard one have the same sample words. If the text names one of them, the
  // others do not count against it.
  const like = likeliest.traits?.resembles
  const kin = like ? categories.filter(each => each.traits?.resembles === like) : []
  const named = findNamed(text.slice(0, OPENING_SPAN), kin)
  const rivals = cosines.filter((_, at) => categories[at] !== likeliest && !(named && kin.includes(categories[at]!)))
  const odds = rivals.reduce((sum, cosine) => sum + Math.exp(SHARPNESS * (cosine - best)), 1)
  return { code: (named ?? likeliest).code, share: 1 / odds }
}

/** Return the code of the category that a report's form may offer unasked, if any. */
export function suggestCategory(text: string, categories: Category[]): string | undefined {
  const guess = guessCategory(text, categories)
  return guess && guess.share >= LEAST_OFFERED_SHARE ? guess.code : undefined
}
