import { shallowReactive, watch } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import type { NamedPerson } from '../../../api/types'
import { t } from '../../../decisions/assembly/words'
import { nameOf } from '../../../words/words'

const BATCH_SIZE = 500

export interface Names {
  name: (id: string) => string
  /** Return the person's address, or a note that they have moved away or died. */
  home: (id: string) => string
  /** Load the missing names. Throws: Problem, Unreachable. */
  load: () => Promise<void>
  error: () => string
}

/** Load people's names and cache them in memory. They are never stored on the device. */
export function useNames(ids: () => string[]): Names {
  const peopleById = shallowReactive(new Map<string, NamedPerson | null>())
  const loading = useAction({ concurrent: true })

  async function load(): Promise<void> {
    const missing = [...new Set(ids())].filter(id => !peopleById.has(id))
    while (missing.length) {
      const person_ids = missing.splice(0, BATCH_SIZE)
      const { items } = await api.post('/people/names', { person_ids })
      for (const id of person_ids) peopleById.set(id, items.find(each => each.person_id === id) ?? null)
    }
  }
  watch(ids, () => void loading.run(load), { immediate: true })

  return {
    name: id => (peopleById.has(id) ? (peopleById.get(id)?.name ?? t.nameless) : t.loading),
    home(id) {
      const person = peopleById.get(id)
      if (person === undefined) return ''
      return person?.home_zh ? nameOf({ name_zh: person.home_zh, name_en: person.home_en }) : t.hasLeft
    },
    load,
    error: () => loading.error,
  }
}
