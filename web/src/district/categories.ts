import { computed } from 'vue'
import type { Purpose } from '../api/types'
import { categories, isOffered } from '../session/session'

/** The categories that a new case can get. A group has no department. */
export const selectableCategories = computed(() => categories.value.filter(each => each.department && isOffered(each)))

/** Return the code of the category in force that has a purpose; null if the district has none. */
export const findCategoryServing = (purpose: Purpose): string | null =>
  selectableCategories.value.find(({ traits }) => traits?.purposes?.includes(purpose))?.code ?? null
