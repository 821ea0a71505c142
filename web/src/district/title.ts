import { shallowRef } from 'vue'
import { categories } from '../session/session'
import { inChinese, nameOf, words } from '../words/words'

/** Few pages show one, so they are loaded when a text first looks like it. */
const stored = shallowRef<string[]>()

/** Return a sentence of the system, or a list's excerpt of one, in the reader's language. Any other text stays as it is. */
export function inOneLanguage(text: string, sentences = stored.value): string {
  const end = text.indexOf('。 ') + 1
  if (!end) return text
  if (!sentences) void import('../words/stored').then(({ SENTENCES }) => (stored.value = SENTENCES))
  const whole = sentences?.find(each => each.startsWith(text))
  if (!whole) return text
  return inChinese() ? whole.slice(0, end) : whole.slice(end + 1)
}

/** Return what a case is called in lists and headings: its words, else its category. A report may have neither. */
export const caseTitle = (text: string | null | undefined, category: string | null | undefined): string =>
  inOneLanguage(text ?? '') || nameOf(categories.value.find(({ code }) => code === category)) || words.noWords

/** Ends the address of a danger whose grid is a guess. It is stored, and addresses are in Chinese. */
export const GUESSED = '未选地点，网格为暂填'
