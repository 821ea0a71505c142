import { computed, shallowRef } from 'vue'
import { api } from '../api/client'
import { url } from '../api/routes'
import type { DepartmentView, PlaceView } from '../api/types'
import { categories, isOffered, places } from '../session/session'
import { nameOf } from '../words/words'
import { t } from './words'

/** The figures' group of the cases that have no category. */
export const UNCLASSIFIED = '-'

export const communities = shallowRef<PlaceView[]>([])
export const departments = shallowRef<DepartmentView[]>([])

let isRead = false

/** Learn what communities and departments are called: once, or `anew`. */
export async function readNames(anew = false): Promise<void> {
  if (isRead && !anew) return
  isRead = true
  try {
    const [found, bodies] = await Promise.all([
      api.get(url('/reference/places', { tier: 'community', ended: true })),
      api.get('/reference/departments'),
    ])
    communities.value = found.items
    departments.value = bodies.items
  } catch {
    isRead = false
  }
}

const named = computed(
  () =>
    new Map(
      [...categories.value, ...places.value, ...communities.value, ...departments.value].map(each => [each.code, each]),
    ),
)

/** Return the name of a category, a place or a department; its code while nothing else is known. */
export const nameOfCode = (code: string | null | undefined): string =>
  code === UNCLASSIFIED ? t.noCategory : code ? nameOf(named.value.get(code)) || code : ''

/** The street offices that communities belong to, by name. */
export const streets = computed(() => [
  ...new Set(communities.value.filter(isOffered).flatMap(each => each.street ?? [])),
])
export const streetOf = (community: string): string =>
  communities.value.find(each => each.code === community)?.street ?? ''
