import { nextTick } from 'vue'

/** Print the page once pending changes are rendered. Elements with the class `unprinted` are left out. */
export async function printPage(): Promise<void> {
  await nextTick()
  window.print()
}
