import { defineAsyncComponent } from 'vue'

/** The letterhead, loaded lazily. */
export const Letterhead = defineAsyncComponent(() => import('./Letterhead.vue'))
