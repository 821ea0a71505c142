import { shallowRef } from 'vue'

/** The print-out that was asked for last. It stays on the page, since some browsers print after `print()` has returned. */
export const mountedSheetId = shallowRef<symbol | null>(null)
