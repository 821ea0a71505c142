import { computed, shallowRef } from 'vue'
import { api } from '../api/client'
import { url } from '../api/routes'
import type { DepartmentView, PlaceView } from '../api/types'
import { categories, isOffered, places, retryLater } from '../session/session'
import { nameOf } from '../words/words'
import { nameOfCategory, type Classified } from './categoryName'
import { t } from './words'

/** The code under which statistics group cases without a category. */
export const UNCLASSIFIED = '-'

export const communities = shallowRef<PlaceView[]>([])
export const streetPlaces = shallowRef<PlaceView[]>([])
export const departments = shallowRef<DepartmentView[]>([])

type Named = Parameters<typeof nameOf>[0]

let isRequested = false

/** Load the streets, communities and departments, once unless forced. */
export async function readNames(force = false): Promise<void> {
  if (isRequested && !force) return
  isRequested = true
  try {
    const [communityList, streetList, departmentList] = await Promise.all([
      api.get(url('/reference/places', { tier: 'community', ended: true })),
      api.get(url('/reference/places', { tier: 'street', ended: true })),
      api.get('/reference/departments'),
    ])
    communities.value = communityList.items
    streetPlaces.value = streetList.items
    departments.value = departmentList.items
  } catch (error) {
    isRequested = false
    retryLater(error, readNames)
  }
}

const itemsByCode = computed(
  () =>
    new Map(
      [categories, places, streetPlaces, communities, departments].flatMap(list =>
        list.value.map(each => [each.code, each] as [string, Named]),
      ),
    ),
)

/** Return the name of a category, a place or a department; an ellipsis until the names have loaded. */
export const nameOfCode = (code: string | null | undefined): string => {
  if (code === UNCLASSIFIED) return t.noCategory
  if (!code) return ''
  const name = nameOf(itemsByCode.value.get(code))
  if (name) return name
  return departments.value.length && places.value.length ? code : '…'
}

/** Return `nameOfCategory`, or what `nameOfCode` shows in place of a name. */
export const categoryLabel = (subject: Classified, at?: string | null): string =>
  nameOfCategory(subject, at) || nameOfCode(subject.category)

/** The streets and towns that have not been dissolved. */
export const streets = computed(() => streetPlaces.value.filter(isOffered))

/** Find a street by its code or, as filters may have it, by its name. */
export const findStreet = (key: string | null | undefined): PlaceView | undefined =>
  streetPlaces.value.find(each => each.code === key) ?? streets.value.find(each => each.name_zh === key)

/** Return the code of the street that a community lies in, or of a street itself; otherwise ''. */
export const streetOf = (code: string): string =>
  findStreet(communities.value.find(each => each.code === code)?.parent ?? code)?.code ?? ''
