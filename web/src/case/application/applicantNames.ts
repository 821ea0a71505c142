import { shallowReactive } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { account } from '../../session/session'

/**
 * Return a function that names the applicant of one of the user's own applications, with '' until it knows.
 * The names stay in memory. Only that of somebody who has left the household takes a logged look-up.
 */
export function useApplicantNames(): (caseId: string, applicant: string) => string {
  const names = shallowReactive(new Map<string, string>())
  const asked = new Set<string>()
  let household: ReturnType<typeof loadHousehold> | undefined

  async function loadHousehold() {
    return (await api.get(url('/me/home', { members: true }))).members ?? []
  }

  async function load(caseId: string, applicant: string) {
    const isApplicant = ({ person_id }: { person_id: string }) => person_id === applicant
    const person =
      (await (household ??= loadHousehold())).find(isApplicant) ??
      (await api.post(url('/cases/{case_id}/persons', { case_id: caseId }))).items.find(isApplicant)
    names.set(applicant, person?.name ?? '')
  }

  return (caseId, applicant) => {
    if (account.value && !asked.has(applicant)) {
      asked.add(applicant)
      // Without a connection, the application is shown without the name.
      load(caseId, applicant).catch(() => {})
    }
    return names.get(applicant) ?? ''
  }
}
