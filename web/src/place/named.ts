/** The buildings and grids that the words of a report name. */
import { onScopeDispose, shallowRef, watch } from 'vue'
import { api } from '../api/client'
import type { PlaceView } from '../api/types'

const PAUSE_MS = 500

interface Said {
  text: string
  address: string
  /** The grid in whose estates a number alone is looked for. */
  near: string | null
}

/** Return the places that may be meant; none without a network. */
export async function placesNamed(body: Said): Promise<readonly PlaceView[]> {
  if (!body.text && !body.address) return []
  const found = await api.post('/reference/places/search', body).catch(() => null)
  return found?.items ?? []
}

/** Look the words up whenever typing pauses. */
export function useNamedPlaces(said: () => Said) {
  const named = shallowRef<readonly PlaceView[]>([])
  const current = () => JSON.stringify(said())
  let timer: ReturnType<typeof setTimeout> | undefined

  async function lookUp(): Promise<void> {
    const asked = current()
    const found = await placesNamed(said())
    if (asked === current()) named.value = found
  }

  watch(
    current,
    () => {
      clearTimeout(timer)
      timer = setTimeout(() => void lookUp(), PAUSE_MS)
    },
    { immediate: true },
  )
  onScopeDispose(() => clearTimeout(timer))
  return named
}
