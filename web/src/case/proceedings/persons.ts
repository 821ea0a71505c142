import { shallowReactive } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CasePersonName } from '../../api/types'

export interface CasePersons {
  /** Null until they have been loaded. */
  items: CasePersonName[] | null
  /** Who has applied for the applicant. Only the window is told. */
  submitter?: CasePersonName | undefined
  /** Each call is logged, so call it when the user asks, or as the `prepare` of a sheet. */
  load: () => Promise<void>
  nameOf: (personId: string | null | undefined) => string
}

/** The names of a case's persons. They stay in memory, and are never stored on the device. */
export function useCasePersons(caseId: string): CasePersons {
  const persons: CasePersons = shallowReactive<CasePersons>({
    items: null,
    async load() {
      const { items, submitter } = await api.post(url('/cases/{case_id}/persons', { case_id: caseId }))
      Object.assign(persons, { items, submitter })
    },
    nameOf: personId => persons.items?.find(each => each.person_id === personId)?.name ?? '',
  })
  return persons
}
