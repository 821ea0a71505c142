import { reactive } from 'vue'

/** What is searched for. It stays while the page is open, so that one comes back from a case to the same results. */
export const asked = reactive({ q: '', state: '', category: '', community: '', since: '', until: '', order: 'newest' })

export type Asked = typeof asked
type Parameter = keyof Asked

const NOTHING: Asked = { q: '', state: '', category: '', community: '', since: '', until: '', order: 'newest' }

export const askFor = (given: Partial<Asked>): void => void Object.assign(asked, NOTHING, given)

const given = (without: Parameter[]): Record<string, string> =>
  Object.fromEntries(Object.entries(asked).filter(([name, value]) => value && !without.includes(name as Parameter)))

/** The query as the list takes it; `community` is the name of its parameter for one. */
export const queryOf = (community = 'community'): Record<string, string> =>
  ({ ...given(['community']), ...(asked.community && { [community]: asked.community }) })

/** What a saved filter keeps: not the words, which may name somebody. */
export const savedOf = (): Record<string, string> => given(['q'])

export const isRestricted = (): boolean => Object.keys(given(['q', 'order'])).length > 0
