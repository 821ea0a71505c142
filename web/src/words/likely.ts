import { shallowRef } from 'vue'
import type { likely } from './everyday'

const matcher = shallowRef<typeof likely>()
void import('./everyday').then(
  loaded => (matcher.value = loaded.likely),
  () => {},
)

/** Return the codes of the categories that fit a text. Empty until the word list has loaded. */
export const likelyCategories: typeof likely = (text, categories) => matcher.value?.(text, categories) ?? []
