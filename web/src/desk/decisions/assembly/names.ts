import { shallowReactive, watch } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import type { NamedPerson } from '../../../api/types'
import { t } from '../../../decisions/assembly/words'
import { nameOf } from '../../../words/words'

const MOST_AT_ONCE = 500

export interface Names {
  name: (id: string) => string
  /** The home; or, for somebody who has left or died, a sentence that says so. */
  home: (id: string) => string
  /** Ask for those that are missing. Throws: Problem, Unreachable. */
  load: () => Promise<void>
  fault: () => string
}

/** Keep the names of some persons at hand while a page is open. They are never stored on the device. */
export function useNames(ids: () => string[]): Names {
  const known = shallowReactive(new Map<string, NamedPerson | null>())
  const loading = useAction({ concurrent: true })

  async function load(): Promise<void> {
    const missing = [...new Set(ids())].filter(id => !known.has(id))
    while (missing.length) {
      const person_ids = missing.splice(0, MOST_AT_ONCE)
      const { items } = await api.post('/people/names', { person_ids })
      for (const id of person_ids) known.set(id, items.find(each => each.person_id === id) ?? null)
    }
  }
  watch(ids, () => void loading.run(load), { immediate: true })

  return {
    name: id => (known.has(id) ? (known.get(id)?.name ?? t.nameless) : t.loading),
    home(id) {
      const found = known.get(id)
      if (found === undefined) return ''
      return found?.home_zh ? nameOf({ name_zh: found.home_zh, name_en: found.home_en }) : t.hasLeft
    },
    load,
    fault: () => loading.error,
  }
}
