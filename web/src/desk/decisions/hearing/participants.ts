import { computed, reactive, watch, type ComputedRef } from 'vue'
import { Problem } from '../../../api/call'
import { api } from '../../../api/client'
import { useQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import type { HearingView, PersonView, RegistrationView } from '../../../api/types'
import { runConcurrently } from '../../../lib/async'
import { nameOf } from '../../../words/words'
import { t } from './words'

/** `mark` distinguishes people with the same name. Only staff see it. */
export type Participant = RegistrationView & { name: string; mark: string }

/** Who has registered for a hearing, and the minutes that they are to sign. */
export interface Participants {
  all: Participant[]
  /** Those who have a seat. */
  panel: Participant[]
  minutes: { text: string; sha256: string } | null
}

interface ParticipantsQuery {
  people: ComputedRef<Participants>
  refresh: () => Promise<void>
  /** Load the panel's full names. Each access is logged, and the resident can see the log. */
  reveal: () => Promise<void>
}

/** The states of a hearing in which the panel's names are unmasked. */
const FULL_NAME_STATES = ['check_in', 'open', 'closed']

/** Return the masked name with address and year of birth, which distinguish similar names. */
async function describePerson({ name, household, born_in }: PersonView): Promise<string> {
  if (!household) return name
  const { items } = await api.get(url('/homes', { place: household }))
  return t.found(name, nameOf(items.find(({ code }) => code === household)), born_in)
}

/** Load a hearing's participants. Residents' names stay masked until check-in starts or a list is printed. */
export function useParticipants(id: string, state: () => HearingView['state'] | undefined): ParticipantsQuery {
  const registrationsQuery = useQuery(() => url('/hearings/{hearing_id}/registrations', { hearing_id: id }))
  const maskedNames = reactive(new Map<string, string>())
  const fullNames = reactive(new Map<string, string>())
  function hasNamesake({ person_id: personId }: RegistrationView): boolean {
    const name = personId && fullNames.get(personId)
    return !!name && [...fullNames].some(([otherId, otherName]) => otherId !== personId && otherName === name)
  }
  const people = computed<Participants>(() => {
    const { items = [], minutes, minutes_sha256: sha256 } = registrationsQuery.data.value ?? {}
    const all = items.map(registration => ({
      ...registration,
      name:
        registration.name ??
        (fullNames.get(registration.person_id!) || maskedNames.get(registration.person_id!) || t.resident),
      mark: (hasNamesake(registration) && maskedNames.get(registration.person_id!)) || '',
    }))
    return { all, panel: all.filter(({ seat }) => seat), minutes: minutes && sha256 ? { text: minutes, sha256 } : null }
  })

  async function loadMissingNames(
    names: Map<string, string>,
    participants: Participant[],
    fetchName: (id: string) => Promise<string>,
  ) {
    const missing = participants.flatMap(({ person_id: personId }) =>
      personId && !names.has(personId) ? [personId] : [],
    )
    const failed = await runConcurrently(missing, async personId => names.set(personId, await fetchName(personId)))
    for (const [personId, error] of failed) {
      // The community has no access to people who have moved away.
      if (error instanceof Problem && error.status === 404) names.set(personId, '')
      else throw error
    }
  }
  const fetchMaskedName = async (person_id: string) =>
    describePerson(await api.get(url('/people/{person_id}', { person_id })))
  async function fetchFullName(person_id: string) {
    const body = { fields: ['name' as const], reason: t.revealReason }
    return (await api.post(url('/people/{person_id}/reveal', { person_id }), body)).name ?? ''
  }

  /** Look-ups run in sequence, so that no name is revealed (and logged) twice. */
  let queue: Promise<void> = Promise.resolve()
  const runInSequence = (action: () => Promise<void>) => (queue = queue.catch(() => undefined).then(action))
  const reveal = () =>
    runInSequence(async () => {
      await loadMissingNames(fullNames, people.value.panel, fetchFullName)
      await loadMissingNames(maskedNames, people.value.panel.filter(hasNamesake), fetchMaskedName)
    })
  // Failed look-ups are retried on the next change.
  watch([registrationsQuery.data, state], ([, currentState]) => {
    if (!currentState) return
    const loading = FULL_NAME_STATES.includes(currentState)
      ? reveal()
      : runInSequence(() => loadMissingNames(maskedNames, people.value.all, fetchMaskedName))
    loading.catch(() => undefined)
  })
  return { people, refresh: registrationsQuery.refresh, reveal }
}
