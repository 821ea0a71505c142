import type { CaseView } from '../api/types'

/** Return the city hotline's deadline if it is earlier than the department's. */
export function earlierCityDeadline(view: Pick<CaseView, 'city_ticket' | 'due_at' | 'waits_for'>): string | null {
  const city = view.city_ticket?.due_at
  return city && view.due_at && !view.waits_for && Date.parse(view.due_at) > Date.parse(city) ? city : null
}
