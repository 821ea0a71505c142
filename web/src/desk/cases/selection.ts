import { shallowReactive } from 'vue'

export interface Selection {
  ids: Set<string>
  /** Select a case or drop it; with `asRange`, also all between it and the one before. */
  toggle: (id: string | undefined, asRange?: boolean) => void
  /** Select all that are listed, or none if all are selected. */
  toggleAll: () => void
}

/** The selected cases of a list. */
export function useSelection(listed: () => readonly string[]): Selection {
  const ids = shallowReactive(new Set<string>())
  const set = (some: readonly string[], wanted: boolean): void =>
    some.forEach(id => (wanted ? ids.add(id) : ids.delete(id)))
  let last = ''
  return {
    ids,
    toggle(id, asRange = false) {
      if (!id) return
      const all = listed()
      const [from, to] = [all.indexOf(last), all.indexOf(id)]
      const isRange = asRange && from >= 0 && to >= 0
      set(isRange ? all.slice(Math.min(from, to), Math.max(from, to) + 1) : [id], !ids.has(id))
      last = id
    },
    toggleAll: () => set(listed(), !listed().every(id => ids.has(id))),
  }
}
