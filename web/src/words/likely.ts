import { shallowRef } from 'vue'
import type * as everyday from './everyday'

const matcher = shallowRef<typeof everyday>()
void import('./everyday').then(
  loaded => (matcher.value = loaded),
  () => {},
)

/** Return the codes of the categories that fit a text. Empty until the word list has loaded. */
export const likelyCategories: typeof everyday.rankCategories = (text, categories) =>
  matcher.value?.rankCategories(text, categories) ?? []

/** Return the code of the category that a text clearly belongs to. None until the word list has loaded. */
export const clearCategory: typeof everyday.suggestCategory = (text, categories) =>
  matcher.value?.suggestCategory(text, categories)
