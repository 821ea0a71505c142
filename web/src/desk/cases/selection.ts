import { shallowReactive } from 'vue'

export interface Selection {
  ids: Set<string>
  /** Toggle a case; with `asRange`, also every case between it and the last one toggled. */
  toggle: (id: string | undefined, asRange?: boolean) => void
  /** Select all that are listed, or none if all are selected. */
  toggleAll: () => void
}

/** The selected cases of a list. */
export function useSelection(listedIds: () => readonly string[]): Selection {
  const ids = shallowReactive(new Set<string>())
  const setSelected = (caseIds: readonly string[], isSelected: boolean): void =>
    caseIds.forEach(id => (isSelected ? ids.add(id) : ids.delete(id)))
  let lastToggledId = ''
  return {
    ids,
    toggle(id, asRange = false) {
      if (!id) return
      const all = listedIds()
      const [from, to] = [all.indexOf(lastToggledId), all.indexOf(id)]
      const isRange = asRange && from >= 0 && to >= 0
      setSelected(isRange ? all.slice(Math.min(from, to), Math.max(from, to) + 1) : [id], !ids.has(id))
      lastToggledId = id
    },
    toggleAll: () => setSelected(listedIds(), !listedIds().every(id => ids.has(id))),
  }
}
