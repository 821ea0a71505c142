import { shallowRef, watch, type ShallowRef } from 'vue'

/**
 * Hold the row that a dialog edits, and update it when the list reloads. If the row leaves the list, its last value is
 * kept, so that the dialog stays open and nothing typed is lost.
 */
export function useChosenRow<Row>(rows: () => readonly Row[] | undefined, id: keyof Row): ShallowRef<Row | undefined> {
  const chosen = shallowRef<Row>()
  function update(listed?: readonly Row[]): void {
    const previous = chosen.value
    if (previous) chosen.value = listed?.find(row => row[id] === previous[id]) ?? previous
  }
  watch(rows, update, { flush: 'sync' })
  return chosen
}
