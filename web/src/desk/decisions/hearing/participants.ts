import { computed, reactive, watch, type ComputedRef } from 'vue'
import { read } from '../../../api/answers'
import { Problem } from '../../../api/call'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { HearingView, PersonView, RegistrationView } from '../../../api/types'
import { runConcurrently } from '../../../lib/async'
import { nameOf } from '../../../words/words'
import { t } from './words'

/** `mark` tells namesakes apart, for staff alone. */
export type Participant = RegistrationView & { name: string; mark: string }

/** Who has registered for a hearing, and the minutes that they are to sign. */
export interface Participants {
  all: Participant[]
  panel: Participant[]
  minutes: { text: string; sha256: string } | null
}

interface Reading {
  people: ComputedRef<Participants>
  refresh: () => Promise<void>
  /** Fetch the full names of the panel. Each look is recorded, and the resident can see that. */
  reveal: () => Promise<void>
}

const IN_THE_ROOM = ['check_in', 'open', 'closed']

/** Return a masked name with what tells it from others like it. */
async function describe({ name, household, born_in }: PersonView): Promise<string> {
  if (!household) return name
  const { items } = await api.get(url('/homes', { place: household }))
  return t.found(name, nameOf(items.find(({ code }) => code === household)), born_in)
}

/** Read the participants by name. Residents' names stay masked until the panel is in the room, or is printed. */
export function readParticipants(id: string, state: () => HearingView['state'] | undefined): Reading {
  const found = read(() => url('/hearings/{hearing_id}/registrations', { hearing_id: id }), { isPrivate: true })
  const [masked, full] = [reactive(new Map<string, string>()), reactive(new Map<string, string>())]
  function isNamesake({ person_id: person }: RegistrationView): boolean {
    const name = person && full.get(person)
    return !!name && [...full].some(([other, theirs]) => other !== person && theirs === name)
  }
  const people = computed<Participants>(() => {
    const { items = [], minutes, minutes_sha256: sha256 } = found.answer.value ?? {}
    const all = items.map(one => ({
      ...one,
      name: one.name ?? (full.get(one.person_id!) || masked.get(one.person_id!) || t.resident),
      mark: (isNamesake(one) && masked.get(one.person_id!)) || '',
    }))
    return { all, panel: all.filter(({ seat }) => seat), minutes: minutes && sha256 ? { text: minutes, sha256 } : null }
  })

  async function fill(names: Map<string, string>, who: Participant[], ask: (id: string) => Promise<string>) {
    const missing = who.flatMap(({ person_id: person }) => (person && !names.has(person) ? [person] : []))
    const failed = await runConcurrently(missing, async person => names.set(person, await ask(person)))
    for (const [person, error] of failed) {
      // Somebody who has moved away is no longer this community's to look at.
      if (error instanceof Problem && error.status === 404) names.set(person, '')
      else throw error
    }
  }
  const maskedName = async (person_id: string) => describe(await api.get(url('/people/{person_id}', { person_id })))
  async function fullName(person_id: string) {
    const body = { fields: ['name' as const], reason: t.revealReason }
    return (await api.post(url('/people/{person_id}/reveal', { person_id }), body)).name ?? ''
  }

  /** One after the other, so that no name is revealed twice. */
  let last: Promise<void> = Promise.resolve()
  const inTurn = (action: () => Promise<void>) => (last = last.catch(() => undefined).then(action))
  const reveal = () =>
    inTurn(async () => {
      await fill(full, people.value.panel, fullName)
      await fill(masked, people.value.panel.filter(isNamesake), maskedName)
    })
  // A name that did not come is asked for again with the next change.
  watch([found.answer, state], ([, now]) => {
    if (!now) return
    const names = IN_THE_ROOM.includes(now) ? reveal() : inTurn(() => fill(masked, people.value.all, maskedName))
    names.catch(() => undefined)
  })
  return { people, refresh: found.refresh, reveal }
}
