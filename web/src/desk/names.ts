import { read } from '../api/answers'
import { url } from '../api/routes'
import { places } from '../shell/session'
import { nameAt } from '../words/words'

/** The names of departments and places, as they were at a moment; a code that nobody knows stays as it is. */
export function useNames(): {
  departmentOf: (code: string, at: string) => string
  placeOf: (code: string, at: string) => string
} {
  const departments = read(() => '/reference/departments').answer
  const communities = read(() => url('/reference/places', { tier: 'community', ended: true })).answer
  const within = <Item extends { code: string }>(items: Item[] | undefined, code: string) =>
    items?.find(each => each.code === code)
  return {
    departmentOf: (code, at) => nameAt(within(departments.value?.items, code), at) || code,
    placeOf: (code, at) => nameAt(within(places.value, code) ?? within(communities.value?.items, code), at) || code,
  }
}
