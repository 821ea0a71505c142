import { reactive } from 'vue'

/** What is searched for. It stays while the page is open, so that one comes back from a case to the same results. */
export const criteria = reactive({
  q: '',
  state: '',
  category: '',
  street: '',
  community: '',
  since: '',
  until: '',
  order: 'newest',
})

export type Criteria = typeof criteria
type Parameter = keyof Criteria

const NOTHING: Criteria = {
  q: '',
  state: '',
  category: '',
  street: '',
  community: '',
  since: '',
  until: '',
  order: 'newest',
}

export const searchFor = (given: Partial<Criteria>): void => void Object.assign(criteria, NOTHING, given)

const given = (without: Parameter[]): Record<string, string> =>
  Object.fromEntries(Object.entries(criteria).filter(([name, value]) => value && !without.includes(name as Parameter)))

/** The query as the list takes it; `community` is the name of its parameter for one. */
export const queryOf = (community = 'community'): Record<string, string> => ({
  ...given(['community']),
  ...(criteria.community && { [community]: criteria.community }),
})

/** What a saved filter keeps: not the words, which may name somebody. */
export const savedOf = (): Record<string, string> => given(['q'])

export const isRestricted = (): boolean => Object.keys(given(['q', 'order'])).length > 0
