import { shallowRef } from 'vue'
import type { rankCategories } from './everyday'

const matcher = shallowRef<typeof rankCategories>()
void import('./everyday').then(
  loaded => (matcher.value = loaded.rankCategories),
  () => {},
)

/** Return the codes of the categories that fit a text. Empty until the word list has loaded. */
export const likelyCategories: typeof rankCategories = (text, categories) => matcher.value?.(text, categories) ?? []
