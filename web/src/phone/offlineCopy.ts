/** Keeps private matters out of the lists that a phone stores. */
import type { CasePage, OrderPage, Round } from '../api/types'
import { words } from '../words/words'

/** What a row needs to be counted, sorted and opened. None of it says what the matter is about. */
const HARMLESS_FIELDS = new Set([
  ...['case_id', 'order_id', 'number', 'version', 'state', 'step', 'cycle', 'community', 'grid'],
  ...['reported_at', 'offered_at', 'updated_at', 'due_at', 'city_due_at'],
  ...['danger', 'certain', 'mine', 'asks_you', 'assignee', 'is_private'],
])

/** Return whether a phone may keep a case or an order: only if the server says that it is not private. */
export const mayBeStored = (matter: { is_private?: boolean }): boolean => matter.is_private === false

const redactRow = (row: object): object => ({
  ...Object.fromEntries(Object.entries(row).filter(([field]) => HARMLESS_FIELDS.has(field))),
  excerpt: words.privateMatter,
})

/** Reduce the rows of private matters to their harmless fields, and remove the names that only they used. */
export function redactPrivateMatters<Page extends CasePage | OrderPage>(page: Page): Page {
  const items = page.items.map(row => (mayBeStored(row) ? row : redactRow(row)))
  const itemsJson = JSON.stringify(items)
  const names = Object.entries(page.names ?? {}).filter(([code]) => itemsJson.includes(`"${code}"`))
  return { ...page, items, names: Object.fromEntries(names) }
}

/** Remove the words of confidential promises. */
export const redactRound = (round: Round): Round => ({
  ...round,
  items: round.items.map(each => (each.confidential ? { ...each, about: words.privateMatter } : each)),
})
