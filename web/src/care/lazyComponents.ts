import { defineAsyncComponent } from 'vue'

// Loaded lazily, to keep the case page small.
export const CaseOrigin = defineAsyncComponent(() => import('./CaseOrigin.vue'))
export const WatchContacts = defineAsyncComponent(() => import('./WatchContacts.vue'))
