import { shallowRef } from 'vue'
import type { likely } from './everyday'

const rules = shallowRef<typeof likely>()
void import('./everyday').then(
  found => (rules.value = found.likely),
  () => {},
)

/** Return the codes of the categories that fit a text; none until the words have arrived, for which no form waits. */
export const likelyCategories: typeof likely = (text, categories) => rules.value?.(text, categories) ?? []
