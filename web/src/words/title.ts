import { categories } from '../shell/session'
import { nameOf, words } from './words'

/** Return what a case is called in lists and headings: its words, else its category. A report may have neither. */
export const caseTitle = (text: string | null | undefined, category: string | null | undefined): string =>
  text || nameOf(categories.value.find(({ code }) => code === category)) || words.noWords
