import { defineAsyncComponent } from 'vue'

/** The letterhead, which no page waits for. */
export const Letterhead = defineAsyncComponent(() => import('./Letterhead.vue'))
