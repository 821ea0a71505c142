/** Finds the running incident that a new one overlaps, and widens it. */
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { PublicIncident, Supply } from '../../../api/types'
import { findPlace } from '../../../place/place'
import { toTimestamp } from '../../../time/calendar'

/** What the dispatcher has entered; times are those of a `datetime-local` input. */
interface Entered {
  title: string
  text: string
  category: string
  supply: Supply | null
  lead: string
  places: string[]
  starts_at: string
  estimate: string
}

/** Return a place's code with those of the grid and community above it. */
function listUpwards(code: string | null | undefined): string[] {
  return code ? [code, ...listUpwards(findPlace(code)?.parent)] : []
}

/** Return whether a place is one of `places`, or lies in one. */
export const liesIn = (code: string, places: readonly string[]): boolean =>
  listUpwards(code).some(each => places.includes(each))

const isAfter = (local: string, at: string): boolean => !!local && Date.parse(toTimestamp(local)) > Date.parse(at)

/**
 * Return whether an incident is of the same kind as the entered one. If the supply is not known yet, compare the leads.
 */
function isLike(entered: Entered, { category, supply = 'none', lead }: PublicIncident): boolean {
  if (supply === 'none' || entered.supply === 'none') return entered.category === category
  return entered.supply ? entered.supply === supply : entered.category === category || entered.lead === lead
}

/** Return the open incident of the same kind that shares a building and some time with what was entered. */
export function findOverlapped(entered: Entered, incidents: readonly PublicIncident[]): PublicIncident | undefined {
  return incidents.find(
    each =>
      each.state === 'open' &&
      isLike(entered, each) &&
      !(each.latest?.estimate && !each.estimate_passed && isAfter(entered.starts_at, each.latest.estimate)) &&
      (entered.places.some(code => liesIn(code, each.places)) ||
        each.places.some(code => liesIn(code, entered.places))),
  )
}

/** Resume an incident in those of the `places` that count as restored. */
export async function resumeIn(places: string[], { incident_id, restored = [] }: PublicIncident, text: string) {
  const still_affected = [
    ...new Set([...places.filter(code => liesIn(code, restored)), ...restored.filter(code => liesIn(code, places))]),
  ]
  if (still_affected.length)
    await api.post(url('/incidents/{incident_id}/end', { incident_id }), { text, restored: [], still_affected })
}

/** Widen an incident by what was entered. The words and a later estimate become its update. */
export async function joinEntered(entered: Entered, running: PublicIncident): Promise<void> {
  const { incident_id, title, latest } = running
  const text = entered.text.trim()
  await api.post(url('/incidents/{incident_id}/change', { incident_id }), {
    title,
    places: [...new Set([...running.places, ...entered.places])],
  })
  await resumeIn(entered.places, running, text || title)
  if (!text && !entered.estimate) return
  const known = running.estimate_passed ? null : (latest?.estimate ?? null)
  const estimate =
    entered.estimate && (!known || isAfter(entered.estimate, known)) ? toTimestamp(entered.estimate) : known
  await api.post(url('/incidents/{incident_id}/updates', { incident_id }), { text: text || title, estimate })
}
