import type { CaseView } from '../api/types'

/** Return the city hotline's deadline if it is earlier than the department's. */
export function earlierCityDeadline(view: Pick<CaseView, 'city_ticket' | 'due_at' | 'waits_for'>): string | null {
  const cityDue = view.city_ticket?.due_at
  const isEarlier = cityDue && view.due_at && !view.waits_for && Date.parse(cityDue) < Date.parse(view.due_at)
  return isEarlier ? cityDue : null
}
