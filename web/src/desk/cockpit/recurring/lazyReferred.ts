import { defineAsyncComponent } from 'vue'

/** Loaded only when a problem waits for the conference. */
export const Referred = defineAsyncComponent(() => import('./Referred.vue'))
