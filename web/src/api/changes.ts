/** Decides which of a page's queries a live change makes out of date. */
import { isFinalRefusal } from './call'
import type { OpenQuery } from './query'

/** The ids that an event of `GET /changes` names. Without any, everything may have changed. */
export interface Change {
  case_id?: string
  order_id?: string | null
  decision_id?: string
}

/** Routes that no live change reloads: cases and decisions do not affect them, or their pages poll them. */
const INDEPENDENT = [
  '/automatic-dispatch',
  '/catalogue',
  '/danger-rules',
  '/decision-rules',
  '/department/approvers',
  '/department/colleagues',
  '/directory',
  '/duty-phones',
  '/incidents/public',
  '/me/contacts',
  '/me/filters',
  '/me/home',
  '/me/notifications',
  '/me/sessions',
  '/public-categories',
  '/reference/departments',
  '/reference/places',
  '/replies',
  '/round/homes',
  '/sessions/code-delivery',
  '/topics/subjects',
]
const DECISIONS = /^\/(assemblies|consultations|elections|hearings|topics|votes|me\/(elections|votes))\b/
/**
 * Matches the address of a single case or order, or of a part of one, and captures its id. An order's notes do not
 * match: no event is sent for them, so they are reloaded like a list.
 */
const RECORD = /^\/(?:cases|nearby|orders|department\/orders(?!.*\/notes))\/([\da-f-]{36})/
const IDS = /[\da-f]{8}-[\da-f-]{27}/g

const recordIdOf = ({ address }: OpenQuery): string | undefined => RECORD.exec(address())?.[1]

/**
 * Return the queries to reload: those that mention a changed id, the other queries about the same case or order, and
 * every list that could have gained a row. An unknown address is treated as such a list.
 */
export function findOutdated(queries: readonly OpenQuery[], changes: readonly Change[]): readonly OpenQuery[] {
  // A change that names no record may have changed anything.
  if (changes.some(each => !each.case_id && !each.decision_id)) return queries
  const ids = new Set(changes.flatMap(each => [each.case_id, each.order_id, each.decision_id]))
  const mentioning = queries.filter(({ address, data }) =>
    `${address()} ${JSON.stringify(data.value)}`.match(IDS)?.some(id => ids.has(id)),
  )
  const changedRecordIds = new Set(mentioning.map(recordIdOf))
  const hasDecision = changes.some(each => each.decision_id)
  return queries.filter(query => {
    const hasTemporaryError = query.error.value && !isFinalRefusal(query.error.value)
    if (mentioning.includes(query) || hasTemporaryError) return true
    if (recordIdOf(query)) return changedRecordIds.has(recordIdOf(query))
    const path = query.address().split('?')[0]!
    // The rest are lists. Those of decisions, such as votes, gain a row only if a decision has changed.
    return !INDEPENDENT.includes(path) && (hasDecision || !DECISIONS.test(path))
  })
}
