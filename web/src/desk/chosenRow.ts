import { shallowRef, watch, type ShallowRef } from 'vue'

/** The row that a dialog is about. It follows the list, and stays when it leaves, so that nothing typed is lost. */
export function useChosenRow<Row>(rows: () => readonly Row[] | undefined, id: keyof Row): ShallowRef<Row | undefined> {
  const chosen = shallowRef<Row>()
  const follow = (listed?: readonly Row[]) =>
    (chosen.value &&= listed?.find(row => row[id] === chosen.value![id]) ?? chosen.value)
  watch(rows, follow, { flush: 'sync' })
  return chosen
}
