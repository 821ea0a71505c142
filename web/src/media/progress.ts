import { shallowRef } from 'vue'

/** The number of files being processed. A form that is sent meanwhile would leave them out. */
export const filesInProgress = shallowRef(0)
